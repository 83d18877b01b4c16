/** Rewrites of the logical algebra. Start at {@link LogicalRewrites}. */
@NullMarked
package io.massifdb.planner.rule;

import org.jspecify.annotations.NullMarked;
