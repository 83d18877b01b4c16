/// Finds out which statement blocked a transaction. A range names the key and the other
/// transaction. The gateway of that transaction is asked for its statements only after a conflict
/// or a long wait.
@NullMarked
package io.massifdb.sqlengine.state.contention;

import org.jspecify.annotations.NullMarked;
