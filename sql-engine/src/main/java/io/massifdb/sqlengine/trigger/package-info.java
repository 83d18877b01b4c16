/// Runs the functions of triggers in a session. When they fire is the matter of
/// `execution.trigger`.
@NullMarked
package io.massifdb.sqlengine.trigger;

import org.jspecify.annotations.NullMarked;
