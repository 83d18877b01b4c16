/// Sends questions about sessions to the other nodes, and encodes them.
@NullMarked
package io.massifdb.sqlengine.state.peers;

import org.jspecify.annotations.NullMarked;
