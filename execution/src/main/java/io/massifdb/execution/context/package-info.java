/// The [ExecutionContext] of a running plan, and the services that a session puts into it.
@NullMarked
package io.massifdb.execution.context;

import org.jspecify.annotations.NullMarked;
