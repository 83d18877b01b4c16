/// Distributed deadlock detection. [DeadlockDetector] holds the waits-for graph and does no I/O.
/// [DeadlockServer] runs it on the oracle's node, and [DeadlockClient] reports waits to it.
@NullMarked
package io.massifdb.txnlayer.deadlock;

import org.jspecify.annotations.NullMarked;
