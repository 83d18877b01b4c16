package io.massifdb.benchmarks.tpcc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Compares the orders and payments that a run has committed with the rows that they added. The
/// consistency conditions cannot notice a transaction that was lost whole. Thread-safe.
final class Commits {
  private final List<Count> counts;

  private record Count(
      Kind kind, String table, long rowsBefore, LongAdder acknowledged, LongAdder unknown) {}

  private Commits(List<Count> counts) {
    this.counts = counts;
  }

  static Commits fromNow(Connection connection) throws SQLException {
    return new Commits(
        List.of(
            count(connection, Kind.NEW_ORDER, "tpcc_orders"),
            count(connection, Kind.PAYMENT, "tpcc_history")));
  }

  private static Count count(Connection connection, Kind kind, String table) throws SQLException {
    return new Count(kind, table, rows(connection, table), new LongAdder(), new LongAdder());
  }

  void acknowledged(Kind kind) {
    counts.stream().filter(it -> it.kind == kind).forEach(it -> it.acknowledged.increment());
  }

  void unknown(Kind kind) {
    counts.stream().filter(it -> it.kind == kind).forEach(it -> it.unknown.increment());
  }

  /// Prints the counts, and returns those that do not fit. No other client may have added rows.
  List<String> violations(Connection connection) throws SQLException {
    List<String> violations = new ArrayList<>();
    for (Count count : counts) {
      long added = rows(connection, count.table) - count.rowsBefore;
      long acknowledged = count.acknowledged.sum();
      long unknown = count.unknown.sum();
      String line =
          "%s has %d new rows for %d acknowledged commits and %d of unknown outcome"
              .formatted(count.table, added, acknowledged, unknown);
      if (added < acknowledged || added > acknowledged + unknown) {
        violations.add("VIOLATION: " + line);
      } else {
        System.out.println("tpcc: " + line);
      }
    }
    return violations;
  }

  private static long rows(Connection connection, String table) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM " + table)) {
      row.next();
      return row.getLong(1);
    }
  }
}
