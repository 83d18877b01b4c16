/// Runs statements inside a running statement, for routines, triggers and DO blocks, and implements
/// LANGUAGE SQL with them. Start with [NestedStatements].
@NullMarked
package io.massifdb.sqlengine.execution.nested;

import org.jspecify.annotations.NullMarked;
