package io.massifdb.rangestore;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.rangestore.load.RangeLoad;
import org.jspecify.annotations.Nullable;

/// A replica as an operator sees it.
///
/// @param leader the node that leads, as far as known
/// @param isLeaseholder holds a valid lease now
/// @param bytes of its versions and intents, uncompressed
/// @param intents keys with an unresolved intent
/// @param batches executed here since the store was opened
/// @param wantedBy the node that nearly all of many requests come from
public record ReplicaStatus(
    RangeDescriptor descriptor,
    long replicaId,
    @Nullable NodeId leader,
    boolean isLeaseholder,
    long term,
    long appliedIndex,
    long bytes,
    int intents,
    long batches,
    @Nullable NodeId wantedBy,
    RangeLoad load) {}
