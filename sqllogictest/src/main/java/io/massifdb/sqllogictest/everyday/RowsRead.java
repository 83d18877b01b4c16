package io.massifdb.sqllogictest.everyday;

import java.util.List;

/// How a server tells the rows that it has read: the rows that table scans and the entries that
/// index scans looked at, whether or not they passed a filter. Fetching the row of an index entry
/// does not count again.
///
/// The rows read by a statement are the difference of [#total()] after and before it, within one
/// transaction.
public enum RowsRead {
  /// The counters of the session, which unlike the statistics views are up to date. They lack what
  /// parallel workers read.
  POSTGRESQL(
      List.of("SET max_parallel_workers_per_gather = 0", "SET jit = off"),
      """
      SELECT coalesce(sum(pg_stat_get_xact_tuples_returned(oid)), 0) FROM pg_class
      WHERE oid >= 16384 AND relkind IN ('r', 'm', 'i') AND relnamespace <> 'pg_toast'::regnamespace\
      """),

  /// The counters of the database, so nobody else may use it meanwhile. A join of a table with
  /// itself can count as fetches, which then exceed the entries.
  MASSIF(
      List.of(),
      """
      SELECT (SELECT coalesce(sum(seq_tup_read), 0) FROM pg_stat_user_tables)
        + (SELECT coalesce(sum(greatest(idx_tup_read, idx_tup_fetch)), 0) FROM pg_stat_user_indexes)\
      """);

  private static final int FACTOR = 10;

  /// MassifDB reads in batches to save round trips, so a ratio of very few rows means nothing.
  private static final int ALWAYS_ALLOWED = 200;

  @SuppressWarnings("ImmutableEnumChecker") // List.of makes it immutable.
  private final List<String> settings;

  private final String total;

  RowsRead(List<String> settings, String total) {
    this.settings = settings;
    this.total = total;
  }

  /// The statements that a session must run first.
  public List<String> settings() {
    return settings;
  }

  /// The query for the running total.
  public String total() {
    return total;
  }

  /// The most that MassifDB may read for a query for which PostgreSQL reads so many rows.
  public static long bound(long byPostgresql) {
    return Math.max(FACTOR * byPostgresql, ALWAYS_ALLOWED);
  }
}
