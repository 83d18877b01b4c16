/** Estimates rows ({@link CardinalityEstimator}) and the cost of joins ({@link JoinCosts}). */
@NullMarked
package io.massifdb.planner.cost;

import org.jspecify.annotations.NullMarked;
