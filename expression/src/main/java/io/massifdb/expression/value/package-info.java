/// Values that have no Java type of their own, and their arithmetic: numeric, intervals, arrays.
@NullMarked
package io.massifdb.expression.value;

import org.jspecify.annotations.NullMarked;
