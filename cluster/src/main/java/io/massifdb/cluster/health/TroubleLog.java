package io.massifdb.cluster.health;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs one kind of trouble once when it begins and once when it ends. Confined to one thread.
final class TroubleLog {
  private static final Logger LOG = LoggerFactory.getLogger(TroubleLog.class);

  private final String recovery;
  private final long calmNanos;
  private boolean open;
  private long troubleNanos;

  /// @param calm how long the trouble must be absent before the episode ends
  TroubleLog(String recovery, Duration calm) {
    this.recovery = recovery;
    this.calmNanos = calm.toNanos();
  }

  void update(@Nullable String trouble, long nowNanos) {
    if (trouble != null) {
      troubleNanos = nowNanos;
      if (!open) {
        open = true;
        LOG.warn("{}", trouble);
      }
    } else if (open && nowNanos - troubleNanos >= calmNanos) {
      open = false;
      LOG.warn("{}", recovery);
    }
  }
}
