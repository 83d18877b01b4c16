/// The structure of backups: a collection holds chains, a chain is a full backup and its
/// incremental ones, and each backup has a manifest. Read [BackupCollection] first.
@NullMarked
package io.massifdb.backup.manifest;

import org.jspecify.annotations.NullMarked;
