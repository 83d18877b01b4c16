/// Ranges and multiranges. [io.massifdb.expression.range.RangeType] turns datums into
/// [io.massifdb.expression.range.Range]s, of which the operators are made.
@NullMarked
package io.massifdb.expression.range;

import org.jspecify.annotations.NullMarked;
