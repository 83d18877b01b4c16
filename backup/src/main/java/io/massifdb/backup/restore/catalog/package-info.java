/// Adapts a backup's catalog and rows to this cluster, without I/O. [Selection] chooses objects of
/// the catalog, [IdAssignment] gives them new ids, and [Restoration] adds them to this cluster's
/// catalog.
@NullMarked
package io.massifdb.backup.restore.catalog;

import org.jspecify.annotations.NullMarked;
