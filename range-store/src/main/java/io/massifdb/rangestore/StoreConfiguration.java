package io.massifdb.rangestore;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.loop.LoopSettings;
import io.massifdb.rangestore.mvcc.RowCacheSettings;
import io.massifdb.rangestore.services.ReplicaSettings;
import java.time.Duration;

/// The settings of a node's store.
///
/// @param splitBytes a range larger than this is split
/// @param merges whether small neighbours are merged in the background
/// @param splitCheckInterval how often sizes are looked at
/// @param mvcc how long old versions are kept and how far behind ranges close
/// @param rows how much of what scans read stays in memory
/// @param settings the cluster settings and the active format version
public record StoreConfiguration(
    NodeId node,
    ReplicaSettings replicas,
    LoopSettings loop,
    LogSettings log,
    long splitBytes,
    boolean merges,
    Duration splitCheckInterval,
    MvccSettings mvcc,
    RowCacheSettings rows,
    ClusterSettings settings) {
  public static StoreConfiguration defaults(NodeId node) {
    return new StoreConfiguration(
        node,
        ReplicaSettings.defaults(),
        LoopSettings.DEFAULT,
        LogSettings.DEFAULT,
        StoreSettings.SPLIT_SIZE.defaultValue(),
        /* merges= */ true,
        Duration.ofSeconds(10),
        MvccSettings.DEFAULT,
        RowCacheSettings.DEFAULT,
        ClusterSettings.standalone());
  }
}
