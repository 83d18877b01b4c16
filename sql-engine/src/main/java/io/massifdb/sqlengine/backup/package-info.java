/**
 * BACKUP, SHOW BACKUP and the statements that control jobs. {@link
 * io.massifdb.sqlengine.backup.JobCommands} is the entry for sessions.
 */
@NullMarked
package io.massifdb.sqlengine.backup;

import org.jspecify.annotations.NullMarked;
