/// Rules over joins, sorts and projections, and [RewriteRule], the base of all ours.
@NullMarked
package io.massifdb.planner.rule;

import org.jspecify.annotations.NullMarked;
