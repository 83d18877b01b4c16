/// The frames that stores exchange on the Raft channel: Raft messages and store heartbeats.
@NullMarked
package io.massifdb.rangestore.wire;

import org.jspecify.annotations.NullMarked;
