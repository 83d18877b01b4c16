/// Backups and restores. A package imports only those above it in this list.
///
/// - `archive`: the files of a backup, with their checksums and encryption.
/// - `manifest`: collections, chains and manifests.
/// - `export`: BACKUP, its job, and SHOW BACKUP.
/// - `restore`: RESTORE and its job.
/// - `schedule`: schedules and retention.
///
/// Sessions call it through [BackupCommands].
@NullMarked
package io.massifdb.backup;

import org.jspecify.annotations.NullMarked;
