/**
 * RESTORE: the statement checks and plans ({@link io.massifdb.sqlengine.restore.RestoreCommand}),
 * and a job ingests the rows on all nodes and publishes them ({@link
 * io.massifdb.sqlengine.restore.RestoreRunner}).
 */
@NullMarked
package io.massifdb.sqlengine.restore;

import org.jspecify.annotations.NullMarked;
