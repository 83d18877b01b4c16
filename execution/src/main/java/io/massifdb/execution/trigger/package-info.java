/// When triggers fire, and with what. The operators that write call [WriteTriggers] for each row.
/// What is to fire after a statement waits in its [StatementTriggers], and what is put off until
/// the commit in [DeferredTriggers]. The session runs the functions ([TriggerSession]).
@NullMarked
package io.massifdb.execution.trigger;

import org.jspecify.annotations.NullMarked;
