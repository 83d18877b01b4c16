/// Finds the plan of a statement for one session, and takes the plan's locks.
@NullMarked
package io.massifdb.sqlengine.execution.plan;

import org.jspecify.annotations.NullMarked;
