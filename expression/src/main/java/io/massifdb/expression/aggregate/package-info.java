/** Aggregate functions. An {@link Accumulator} holds the state of one aggregate for many groups. */
@NullMarked
package io.massifdb.expression.aggregate;

import org.jspecify.annotations.NullMarked;
