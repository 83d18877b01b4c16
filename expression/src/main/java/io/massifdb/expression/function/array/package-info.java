/// Operators, functions and subscripts of arrays.
@NullMarked
package io.massifdb.expression.function.array;

import org.jspecify.annotations.NullMarked;
