/// What RESTORE does to a catalog and to rows, without I/O.
/// [io.massifdb.backup.restore.catalog.Selection] chooses objects of a backup's catalog,
/// [io.massifdb.backup.restore.catalog.IdAssignment] gives them ids in this cluster, and
/// [io.massifdb.backup.restore.catalog.Restoration] adds them to its catalog.
@NullMarked
package io.massifdb.backup.restore.catalog;

import org.jspecify.annotations.NullMarked;
