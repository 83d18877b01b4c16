/**
 * What a backup is made of: a collection holds chains, a chain is a full backup and its incremental
 * ones, and each has a manifest. Read {@link io.massifdb.ddl.backup.BackupCollection} first.
 */
@NullMarked
package io.massifdb.ddl.backup;

import org.jspecify.annotations.NullMarked;
