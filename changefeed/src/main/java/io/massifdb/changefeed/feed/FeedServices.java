package io.massifdb.changefeed.feed;

import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.List;

/// The services and settings that a node's change feeds use.
public record FeedServices(
    ChangeReader reader,
    MemoryPool memory,
    SpillSpace spill,
    ClusterSettings settings,
    Clock clock) {
  public static final ClusterSetting<Duration> LAG =
      ClusterSetting.duration(
          "changes.lag",
          Duration.ofMillis(300),
          Duration.ofMillis(10),
          Duration.ofMinutes(1),
          "how far change streams stay behind the present; a longer transaction that writes a"
              + " streamed table checks its reads again when it commits");

  public static final ClusterSetting<Long> SORT_BYTES =
      ClusterSetting.bytes(
          "changes.sort_size",
          16L << 20,
          64 << 10,
          256L << 20,
          "memory in which a change stream orders changes before it uses temporary files");

  public static final ClusterSetting<Long> WINDOW_BYTES =
      ClusterSetting.bytes(
          "changes.window_size",
          1L << 30,
          1 << 20,
          1L << 40,
          "how much of a backlog a change stream orders at once");

  public static final List<ClusterSetting<?>> SETTINGS = List.of(LAG, SORT_BYTES, WINDOW_BYTES);

  /// Opens a feed of the transactions that commit after a timestamp. The caller closes it.
  public ChangeFeed open(FeedScope scope, Timestamp after) {
    return new ChangeFeed(this, scope, after);
  }
}
