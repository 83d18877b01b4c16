/// Runs plans in the session's transaction. Triggers and the actions of foreign keys belong here,
/// because they run plans in turn. Start with [PlanExecutor].
@NullMarked
package io.massifdb.sqlengine.execution;

import org.jspecify.annotations.NullMarked;
