/// Arithmetic operators and mathematical functions.
@NullMarked
package io.massifdb.expression.function.math;

import org.jspecify.annotations.NullMarked;
