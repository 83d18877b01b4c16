/// BACKUP and SHOW BACKUP. [Backups] plans a backup, and a job has the leaseholders export their
/// ranges.
@NullMarked
package io.massifdb.backup.export;

import org.jspecify.annotations.NullMarked;
