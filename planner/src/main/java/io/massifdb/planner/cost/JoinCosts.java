package io.massifdb.planner.cost;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;

/// What joins cost. The unit is one row that a scan reads and tests. Figures are ratios, rounded.
public final class JoinCosts {
  /// A row put into a hash table.
  public static final double BUILD = 1;

  /// A row looked up in one.
  public static final double PROBE = 0.5;

  /// A row of which it is found out beside the data that it has no partner.
  static final double TEST = 0.1;

  /// A pair of rows put together.
  public static final double OUTPUT = 0.2;

  /// The way to the first index entry of a key, when many are looked up at once: five microseconds,
  /// on one processor, where scans take as many as there are.
  public static final double SEEK = 60;

  /// What one request costs beyond its rows.
  public static final double REQUEST = 200;

  /// What a scan of a table costs beyond its rows when some of them are to be locked: it conflicts
  /// with all who change others. Lookups are better then, however small the table is.
  public static final double CONFLICT_COST = 50 * REQUEST;

  /// The first so many rows of a scan of a whole table count tenfold.
  private static final double CONFLICTING_ROWS = 1000;

  /// A scan of more rows reads several pages at once, while a join looks up on one processor.
  private static final double LONG_SCAN_ROWS = 100_000;

  /// Each further row of such a scan. A lookup takes as long as about a hundred of them when the
  /// table is in the row cache. It takes fewer when the table is not, which the planner cannot
  /// know.
  private static final double LONG_SCAN_ROW = 0.8;

  private JoinCosts() {}

  /// What a scan of a whole table costs beyond its rows. At SERIALIZABLE it conflicts with every
  /// writer of the table, so an index is worth a fraction of a millisecond more.
  public static double conflicts(IndexLayout index, SpanTemplate spans, double entries) {
    return spans.isAll() && index.condition() < 0 ? 9 * Math.min(entries, CONFLICTING_ROWS) : 0;
  }

  /// Reading a table by itself.
  ///
  /// @param cost of the read, if all its rows cost the same
  public static double scan(PhysicalPlan plan, double cost) {
    // A secondary index would be a second copy of the table in the row cache.
    boolean readsTable = plan instanceof PhysicalPlan.IndexScan scan && scan.index().primary();
    return readsTable && cost > LONG_SCAN_ROWS
        ? LONG_SCAN_ROWS + (cost - LONG_SCAN_ROWS) * LONG_SCAN_ROW
        : cost;
  }

  /// A join by hash of inputs that are there, without what it delivers.
  ///
  /// @param joined rows that it delivers
  public static double hash(double left, double right, double joined) {
    return Math.min(probe(left, joined) + right * BUILD, left * BUILD + probe(right, joined));
  }

  /// A join of inputs in the order of their keys, without what it delivers.
  public static double merge(double left, double right) {
    return (left + right) * PROBE;
  }

  /// Most rows without a partner never reach the join.
  private static double probe(double rows, double joined) {
    return rows * TEST + Math.min(rows, joined) * PROBE;
  }
}
