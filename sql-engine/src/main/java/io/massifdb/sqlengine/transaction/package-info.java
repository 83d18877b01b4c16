/// A session's transaction as SQL sees it: its states, savepoints, catalog, and table and advisory
/// locks. Start with [SessionTransaction].
@NullMarked
package io.massifdb.sqlengine.transaction;

import org.jspecify.annotations.NullMarked;
