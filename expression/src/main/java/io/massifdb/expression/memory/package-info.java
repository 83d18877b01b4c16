/// Estimates the size of values, and refuses those that the heap cannot hold.
@NullMarked
package io.massifdb.expression.memory;

import org.jspecify.annotations.NullMarked;
