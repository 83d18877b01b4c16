/** Chooses the order ({@link JoinOrder}) and the algorithms ({@link JoinBuilder}) of joins. */
@NullMarked
package io.massifdb.planner.join;

import org.jspecify.annotations.NullMarked;
