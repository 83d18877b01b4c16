package io.massifdb.planner.cost;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;

/// The cost model of joins. The unit is one row that a scan reads and tests. The figures are
/// rounded ratios.
public final class JoinCosts {
  /// Inserting a row into a hash table.
  public static final double BUILD = 1;

  /// Looking a row up in a hash table.
  public static final double PROBE = 0.5;

  /// Discarding an unmatched row at the range, by a key filter.
  static final double TEST = 0.1;

  /// Producing a joined row.
  public static final double OUTPUT = 0.2;

  /// Finding the first index entry of a key in a batch of lookups: five microseconds on one
  /// processor, whereas scans use all processors.
  public static final double SEEK = 60;

  /// The fixed cost of one request.
  public static final double REQUEST = 200;

  /// The extra cost of scanning a table when some of its rows are to be locked, because the scan
  /// conflicts with writers of all other rows. Lookups are then better, however small the table is.
  public static final double CONFLICT_COST = 50 * REQUEST;

  /// In a full scan, up to this many rows count tenfold.
  private static final double CONFLICTING_ROWS = 1000;

  /// A scan of more rows reads several pages at once, while a join looks up on one processor.
  private static final double LONG_SCAN_ROWS = 100_000;

  /// Each further row of such a scan. A lookup takes as long as about a hundred of them when the
  /// table is in the row cache. It takes fewer when the table is not, which the planner cannot
  /// know.
  private static final double LONG_SCAN_ROW = 0.8;

  private JoinCosts() {}

  /// Returns the cost of a full table scan beyond its rows. At SERIALIZABLE it conflicts with every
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

  /// Returns the cost of a hash join, excluding its inputs and its output.
  ///
  /// @param joined the rows that it delivers
  public static double hash(double left, double right, double joined) {
    return Math.min(probe(left, joined) + right * BUILD, left * BUILD + probe(right, joined));
  }

  /// Returns the cost of merging sorted inputs, excluding the output.
  public static double merge(double left, double right) {
    return (left + right) * PROBE;
  }

  /// A key filter removes most unmatched rows before they reach the join.
  private static double probe(double rows, double joined) {
    return rows * TEST + Math.min(rows, joined) * PROBE;
  }
}
