/// Runs a statement or a whole transaction again after a conflict, as long as the client cannot
/// notice.
@NullMarked
package io.massifdb.sqlengine.execution.retry;

import org.jspecify.annotations.NullMarked;
