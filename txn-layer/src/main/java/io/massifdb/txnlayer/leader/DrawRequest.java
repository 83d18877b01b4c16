package io.massifdb.txnlayer.leader;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request for timestamps.
///
/// @param round changes whenever the sender has received an answer, which proves that it can both
///   send and receive
/// @param unused whether the sender only wants the answer, and discards the timestamp
/// @param evicts the lease that the oracle should end first, if it may
/// @param pace not null if the request is for a combiner, which calls the oracle at this pace
/// @param shares not empty if the request is from a combiner: how many timestamps each node needs
public record DrawRequest(
    int count,
    long round,
    boolean unused,
    @Nullable Lease evicts,
    @Nullable Duration pace,
    Map<NodeId, Integer> shares) {
  /// A gateway's catalog lease, as the system range has stored it.
  public record Lease(NodeId gateway, Timestamp expiry) {}

  /// Creates a node's own request to the oracle.
  public DrawRequest(int count, long round, boolean unused, @Nullable Lease evicts) {
    this(count, round, unused, evicts, null, Map.of());
  }

  public static DrawRequest toCombiner(int count, Duration pace) {
    return new DrawRequest(count, 0, false, null, pace, Map.of());
  }

  public static DrawRequest ofCombiner(int count, Map<NodeId, Integer> shares) {
    return new DrawRequest(count, 0, false, null, null, shares);
  }
}
