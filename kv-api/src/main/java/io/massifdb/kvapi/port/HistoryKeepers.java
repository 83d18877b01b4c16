package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tells garbage collection which history must be kept. Implemented in `cluster`.
@FunctionalInterface
public interface HistoryKeepers {
  /// Nothing is held, and all tables have the cluster's retention.
  HistoryKeepers NONE = (now, _) -> new KeptHistory(now, Retention.UNIFORM, List.of());

  /// Blocks.
  ///
  /// @param now a timestamp allocated before this call
  /// @return null if the answer is not known, in which case everything must be kept
  @Nullable KeptHistory kept(Timestamp now, Duration budget);
}
