package io.massifdb.txnlayer.leader;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// A request for timestamps.
///
/// @param round changes whenever the sender has received an answer, which proves that it can both
///   send and receive
/// @param unused whether the sender only wants the answer, and discards the timestamp
/// @param evicts the lease that the oracle should end first, if it may
public record DrawRequest(int count, long round, boolean unused, @Nullable Lease evicts) {
  /// A gateway's catalog lease, as the system range has stored it.
  public record Lease(NodeId gateway, Timestamp expiry) {}
}
