/// The arithmetic of vector indexes: how values become points, how points are quantised, and the
/// program that ranks index entries at a range.
@NullMarked
package io.massifdb.expression.nearest;

import org.jspecify.annotations.NullMarked;
