/**
 * Which nodes answer and how near they are, and what the routing makes of that. Read {@link
 * io.massifdb.txnlayer.routing.PeerWatch} first.
 */
@NullMarked
package io.massifdb.txnlayer.peers;

import org.jspecify.annotations.NullMarked;
