/// Chooses the order ([JoinOrder]) and the algorithms ([JoinBuilder]) of joins.
@NullMarked
package io.massifdb.planner.join;

import org.jspecify.annotations.NullMarked;
