package io.massifdb.rangestore.changes;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.HistoryKeepers;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// The state about history that all replicas of a store share.
///
/// @param clusterTtl the retention of tables that have none of their own
/// @param visited counts the keys that readers of changes have visited
public record StoreHistory(
    HistoryKeepers keepers, Supplier<Duration> clusterTtl, ChangeLogs logs, LongAdder visited) {
  public static final ClusterSetting<Long> LOG_BYTES =
      ClusterSetting.bytes(
          "changes.log_size",
          32L << 20,
          0,
          4L << 30,
          "memory per node for the recently written keys of ranges that a change stream follows");

  public StoreHistory(
      HistoryKeepers keepers,
      Supplier<Duration> clusterTtl,
      Clock clock,
      ClusterSettings settings) {
    this(
        keepers, clusterTtl, new ChangeLogs(clock, () -> settings.get(LOG_BYTES)), new LongAdder());
  }

  /// May a range with this span get this garbage collection threshold?
  public boolean allows(KeptHistory kept, KeySpan span, Timestamp threshold) {
    return !threshold.isAfter(kept.oldest(span, clusterTtl.get()));
  }
}
