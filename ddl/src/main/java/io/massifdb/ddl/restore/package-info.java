/**
 * What RESTORE does to a catalog and to rows, without I/O. {@link
 * io.massifdb.ddl.restore.Selection} chooses objects of a backup's catalog, {@link
 * io.massifdb.ddl.restore.IdAssignment} gives them ids in this cluster, and {@link
 * io.massifdb.ddl.restore.Restoration} adds them to its catalog.
 */
@NullMarked
package io.massifdb.ddl.restore;

import org.jspecify.annotations.NullMarked;
