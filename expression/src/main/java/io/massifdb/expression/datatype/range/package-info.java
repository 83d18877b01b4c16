/// Ranges and multiranges. [io.massifdb.expression.datatype.range.RangeType] turns datums into
/// [io.massifdb.expression.datatype.range.Range]s, of which the operators are made.
@NullMarked
package io.massifdb.expression.datatype.range;

import org.jspecify.annotations.NullMarked;
