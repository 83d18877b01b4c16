package io.massifdb.planner.explain;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Waits;
import java.util.List;

/// The requests of one plan node, excluding those of its inputs.
///
/// @param retries requests that found no leaseholder, the wrong range or no response
/// @param bytes the size of the responses
/// @param nodes the nodes that responded, ordered by id
/// @param waits the sum over all requests, including concurrent ones
public record Traffic(
    long requests, long retries, long bytes, int ranges, List<NodeId> nodes, Waits waits) {}
