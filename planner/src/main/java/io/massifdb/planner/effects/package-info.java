/// Decides which nodes of a plan work row by row, so that side effects come in PostgreSQL's order.
@NullMarked
package io.massifdb.planner.effects;

import org.jspecify.annotations.NullMarked;
