/// Operators and functions on dates, times and intervals.
@NullMarked
package io.massifdb.expression.function.datetime;

import org.jspecify.annotations.NullMarked;
