package io.massifdb.planner.explain;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Waits;
import java.util.List;

/// The messages of one plan node, without those of its inputs.
///
/// @param retries requests that found no leaseholder, another range or no answer
/// @param bytes of the answers
/// @param nodes that answered, in the order of their numbers
/// @param waits of all requests added up, also of those that ran beside each other
public record Traffic(
    long requests, long retries, long bytes, int ranges, List<NodeId> nodes, Waits waits) {}
