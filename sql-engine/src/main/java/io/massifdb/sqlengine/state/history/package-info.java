/// Reads the past: rows and catalog at a timestamp, the changes between timestamps, and the holds
/// that keep them.
@NullMarked
package io.massifdb.sqlengine.state.history;

import org.jspecify.annotations.NullMarked;
