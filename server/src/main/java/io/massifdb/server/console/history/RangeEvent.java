package io.massifdb.server.console.history;

import io.massifdb.kvapi.NodeId;
import org.jspecify.annotations.Nullable;

/// Something that changed between two samples. Changes of one kind between the same nodes are one
/// event, so that a failover of a thousand ranges does not push out all else.
///
/// @param range the first of the ranges; null for an event of a node
/// @param from the node that lost a lease or a replica
/// @param to the node that got it, or that the event is about
public record RangeEvent(
    long time,
    Kind kind,
    @Nullable MappedRange range,
    int ranges,
    @Nullable NodeId from,
    @Nullable NodeId to) {
  public enum Kind {
    NODE_DOWN,
    NODE_UP,
    SPLIT,
    MERGE,
    MOVE,
    LEASE,
    FAILOVER
  }
}
