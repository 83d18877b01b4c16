/// What a backup is made of: a collection holds chains, a chain is a full backup and its
/// incremental ones, and each has a manifest. Read [io.massifdb.backup.manifest.BackupCollection]
/// first.
@NullMarked
package io.massifdb.backup.manifest;

import org.jspecify.annotations.NullMarked;
