package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells whoever is about to give up history what must stay. Implemented in cluster. */
@FunctionalInterface
public interface HistoryKeepers {
  /** Nothing is held, and all tables have the cluster's retention. */
  HistoryKeepers NONE = (now, _) -> new KeptHistory(now, Retention.UNIFORM, List.of());

  /**
   * Blocks.
   *
   * @param now drawn from the oracle before this call
   * @return null when that is not known: then everything stays
   */
  @Nullable KeptHistory kept(Timestamp now, Duration budget);
}
