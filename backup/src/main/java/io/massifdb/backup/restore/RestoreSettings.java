package io.massifdb.backup.restore;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.List;

/// The cluster settings of RESTORE.
public final class RestoreSettings {
  public static final ClusterSetting<Long> PIECE_SIZE =
      ClusterSetting.bytes(
          "restore.piece_size",
          16L << 20,
          1L << 10,
          1L << 30,
          "how much of a backup a node restores at a time, into a range of its own");

  public static final ClusterSetting<Long> CONCURRENCY =
      ClusterSetting.integer(
          "restore.concurrency", 1, 1, 64, "pieces of a restore on which a node works at once");

  public static final List<ClusterSetting<?>> ALL = List.of(PIECE_SIZE, CONCURRENCY);

  private RestoreSettings() {}
}
