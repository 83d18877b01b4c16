package io.massifdb.simulation;

import java.util.SortedMap;
import java.util.SortedSet;

/// What one node of a [MeteredCluster] has done since it started.
///
/// @param requests the batches that it has executed, by the id of each range that it has now
/// @param messages what it has sent to and received from other nodes, by channel. A call and its
///   answer are two
/// @param proposed the Raft commands that it has proposed
/// @param applied the Raft entries that it has applied, as a leader or as a follower
/// @param timestamps those that its oracle was asked for
/// @param statements those of its own sessions
/// @param leases the ids of the ranges whose lease it holds now
public record NodeCounters(
    SortedMap<Long, Long> requests,
    SortedMap<String, Long> messages,
    long proposed,
    long applied,
    long timestamps,
    long statements,
    SortedSet<Long> leases) {}
