/// Lets the planner look at the values of a run, and records what it assumed about them, so that
/// the plan can serve other runs with similar values. [Peeking] is the entry.
@NullMarked
package io.massifdb.planner.peek;

import org.jspecify.annotations.NullMarked;
