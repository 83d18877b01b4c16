package io.massifdb.sqlengine.state.statistics;

import java.time.Duration;

/// When a table is analysed in the background. The thresholds are PostgreSQL's defaults.
public final class AnalysisRule {
  /// How often a node looks for tables that are due.
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  public static final long CHANGES_MIN = 50;
  public static final double CHANGES_SHARE = 0.1;

  private AnalysisRule() {}

  /// @param rows at the last analysis
  static boolean isDue(long changes, double rows) {
    return changes > CHANGES_MIN + CHANGES_SHARE * rows;
  }
}
