/// Remembers which statements of recent transactions touched which keys, so that a conflict can be
/// traced to its cause.
@NullMarked
package io.massifdb.sqlengine.state.footprint;

import org.jspecify.annotations.NullMarked;
