/// Aggregate functions and their accumulators.
@NullMarked
package io.massifdb.expression.aggregate;

import org.jspecify.annotations.NullMarked;
