package io.massifdb.fuzzer.interleaving;

import java.util.List;

/// The statements of several connections, in the order in which they are to be sent. Immutable.
record Interleaving(String isolation, List<Step> steps) {
  static final String READ_COMMITTED = "read committed";
  static final String UNLOCK_ALL = "SELECT pg_advisory_unlock_all()";
  static final int CONNECTIONS_MAX = 4;

  record Step(int connection, String sql) {
    static Step parse(String text) {
      return new Step(text.charAt(0) - 'A', text.substring("A: ".length()));
    }

    String text() {
      return (char) ('A' + connection) + ": " + sql;
    }
  }

  /// Adds the steps after which no connection holds a lock, so that any part of a case is a case.
  Interleaving {
    List<Step> all = InterleavingPrepared.withDecision(steps);
    for (int connection = 0; connection < CONNECTIONS_MAX; connection++) {
      boolean inBlock = false;
      boolean locked = false;
      for (Step step : steps) {
        if (step.connection() == connection) {
          String sql = step.sql();
          inBlock = sql.equals("BEGIN") || (inBlock && !InterleavingPrepared.endsBlock(sql));
          locked =
              sql.contains("advisory_lock") || (locked && (inBlock || !sql.equals(UNLOCK_ALL)));
        }
      }
      if (inBlock) {
        all.add(new Step(connection, "COMMIT"));
      }
      if (locked) {
        all.add(new Step(connection, UNLOCK_ALL));
      }
    }
    steps = List.copyOf(all);
  }

  Interleaving with(List<Step> others) {
    return new Interleaving(isolation, others);
  }

  /// At the higher levels the servers may abort different transactions, and both be right.
  boolean isComparable() {
    return isolation.equals(READ_COMMITTED);
  }

  /// Whether this step may commit a new relation under the name of an old one.
  boolean replacesRelation(Step end) {
    return end.sql().equals("COMMIT")
        && steps.stream()
            .anyMatch(step ->
                step.connection() == end.connection()
                    && step.sql().matches("CREATE (TABLE|VIEW) (item|child).*"));
  }

  boolean mentions(String text) {
    return steps.stream().anyMatch(step -> step.sql().contains(text));
  }
}
