package io.massifdb.cluster.recovery;

import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import java.util.List;

/// The state of one surviving node, from which a recovery is planned.
///
/// @param format of its data directory
/// @param wallMillis when it was surveyed
/// @param members all nodes that it has heard of
/// @param catalog its descriptors of databases, schemas and relations; roles hold secrets
/// @param lastObjectId the greatest id of any descriptor or index, roles included
public record Survey(
    String clusterId,
    NodeId node,
    int format,
    long wallMillis,
    List<NodeDescriptor> members,
    List<SurveyedReplica> replicas,
    List<KeyValue> catalog,
    long lastObjectId) {}
