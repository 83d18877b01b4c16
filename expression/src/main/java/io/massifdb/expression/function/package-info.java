/// Built-in functions, which each topic enters into a [FunctionRegistry].
@NullMarked
package io.massifdb.expression.function;

import org.jspecify.annotations.NullMarked;
