/// Remembers spans in which a scan found only deleted rows, so that later scans seek over them.
/// Read [io.massifdb.rangestore.deadspans.DeadSpanCache] first.
@NullMarked
package io.massifdb.rangestore.deadspans;

import org.jspecify.annotations.NullMarked;
