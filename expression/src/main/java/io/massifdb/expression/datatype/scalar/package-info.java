/// The types of numbers, strings and other simple values.
@NullMarked
package io.massifdb.expression.datatype.scalar;

import org.jspecify.annotations.NullMarked;
