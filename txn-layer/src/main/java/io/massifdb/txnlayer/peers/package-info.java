/// Tracks which nodes respond and how near they are, for routing and for the recovery of row locks.
/// Read [PeerWatch] first.
@NullMarked
package io.massifdb.txnlayer.peers;

import org.jspecify.annotations.NullMarked;
