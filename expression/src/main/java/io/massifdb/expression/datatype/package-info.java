/// Input, output, casts and comparisons of values. Each sub-package holds the [DataType]s of a
/// topic.
@NullMarked
package io.massifdb.expression.datatype;

import org.jspecify.annotations.NullMarked;
