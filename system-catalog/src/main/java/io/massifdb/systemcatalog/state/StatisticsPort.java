package io.massifdb.systemcatalog.state;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The cluster's statistics, for one session. The server implements it; the caller checks
/// privileges. A method that takes a `view` name asks all nodes, once per statement, and warns the
/// session about nodes that did not answer.
public interface StatisticsPort {
  /// Empty statistics, for planning without a server and for tests.
  StatisticsPort NONE = new StatisticsPort() {};

  /// The counters of the tables and indexes of the session's database.
  default Counts relations(String view) {
    return new Counts();
  }

  /// Like [#relations], but only for the session's open transaction block.
  default Counts ofTransaction() {
    return new Counts();
  }

  default Counts databases(String view) {
    return new Counts();
  }

  /// The number of sessions by node id. Nodes that do not report it are omitted.
  default Map<Long, Long> sessionsByNode() {
    return Map.of();
  }

  default Statements statements(String view, Detail detail) {
    return new Statements(List.of(), 0, 0);
  }

  /// The costs of the runs that ended within `period`, which is a day at most.
  default List<StatementCost> recentStatements(String view, Duration period, boolean withPlans) {
    return List.of();
  }

  /// The full texts of the statements whose [StatementCost] has a shortened one.
  default List<FullText> fullTexts(String view) {
    return List.of();
  }

  /// Sets the counters of a table or an index to zero on all nodes; for 0, all of the database.
  default void resetCounters(long oid) {}

  default void resetStatements(StatementCost.Key which) {}

  /// The column statistics of the last ANALYZE, in column order; empty before the first.
  default List<ColumnSummary> columns(TableDescriptor table) {
    return List.of();
  }

  /// Throws 42501 unless the session's role may replace the statistics of the table.
  default void requireMaintainer(TableDescriptor table) {}

  /// Replaces the row count, as ANALYZE would. A negative count removes all of the table's
  /// statistics.
  default void setRows(TableDescriptor table, double rows) {}

  /// Replaces the statistics of a column of a table that has a row count; null removes them.
  default void setColumn(TableDescriptor table, int columnId, @Nullable ColumnSummary summary) {}

  /// The schema changes that outlast their transactions, running and recent.
  default List<Job> jobs() {
    return List.of();
  }

  enum Detail {
    NO_ENTRIES,
    ENTRIES,
    ENTRIES_AND_PLANS
  }

  /// @param evictions how often a node has made room for new statements
  /// @param resetMicros when a node last started, or dropped all statements; since 1970
  record Statements(List<StatementCost> entries, long evictions, long resetMicros) {}

  record FullText(StatementCost.Key key, String query) {}

  /// @param distinct the number of different values
  /// @param frequencies for each common value
  /// @param bounds of the histogram of the other values
  record ColumnSummary(
      ColumnDescriptor column,
      double nullFraction,
      double distinct,
      double correlation,
      List<Object> common,
      List<Double> frequencies,
      List<Object> bounds) {}

  /// Times are microseconds since 1970.
  ///
  /// @param tableId -1 for a job that is not of one table
  /// @param status as `running`, `succeeded` or `failed`
  /// @param rows dealt with so far
  /// @param fraction null if the job does not know it
  /// @param lagSeconds from when its work was due until its end, or until now; null unless it is
  ///   the job of a TTL
  record Job(
      long id,
      String kind,
      long tableId,
      int indexId,
      String statement,
      String status,
      long rows,
      long nodeId,
      long startedMicros,
      @Nullable Long finishedMicros,
      @Nullable String error,
      @Nullable Double fraction,
      @Nullable Double lagSeconds) {}
}
