package io.massifdb.sqlengine.state.statistics;

import java.util.HashMap;
import java.util.Map;

/// Holds the automatic analyses of large tables to about a hundredth of a node's time. A table
/// rests after its analysis, and the longer the more other tables rest. So a large table never
/// delays a small or a new one. Times are monotonic nanoseconds. Confined to one thread.
public final class AnalysisPacing {
  private static final int REST_PER_WORK = 100;

  private final Map<Long, Long> restEnds = new HashMap<>();

  public void analyzed(long tableId, long started, long ended) {
    restEnds.values().removeIf(end -> end - ended <= 0);
    long rest = (ended - started) * REST_PER_WORK;
    // The pause between two rounds is rest enough for a small table.
    if (rest > AnalysisRule.INTERVAL.toNanos()) {
      restEnds.put(tableId, ended + rest * (restEnds.size() + 1));
    }
  }

  public boolean isResting(long tableId, long now) {
    return restEnds.getOrDefault(tableId, now) - now > 0;
  }
}
