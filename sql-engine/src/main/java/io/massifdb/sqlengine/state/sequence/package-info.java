/// The positions of sequences and the hidden row ids, shared by all nodes.
@NullMarked
package io.massifdb.sqlengine.state.sequence;

import org.jspecify.annotations.NullMarked;
