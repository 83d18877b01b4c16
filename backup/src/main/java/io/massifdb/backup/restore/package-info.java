/// RESTORE. [RestoreCommand] checks and plans it, and a job ([RestoreRunner]) ingests the rows on
/// all nodes and publishes them.
@NullMarked
package io.massifdb.backup.restore;

import org.jspecify.annotations.NullMarked;
