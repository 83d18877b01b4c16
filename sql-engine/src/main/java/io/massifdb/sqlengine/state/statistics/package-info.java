/// Samples tables and stores the statistics that the planner uses.
@NullMarked
package io.massifdb.sqlengine.state.statistics;

import org.jspecify.annotations.NullMarked;
