/// Estimates rows ([CardinalityEstimator]) and the cost of joins ([JoinCosts]).
@NullMarked
package io.massifdb.planner.cost;

import org.jspecify.annotations.NullMarked;
