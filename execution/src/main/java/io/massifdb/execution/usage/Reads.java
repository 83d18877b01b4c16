package io.massifdb.execution.usage;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import org.jspecify.annotations.Nullable;

/// Reports the reads of plan nodes to a [TableUsage], counted as PostgreSQL would.
public final class Reads {
  private Reads() {}

  /// Returns [TableUsage#WHOLE_TABLE] if EXPLAIN would call this a table scan.
  public static int indexId(IndexScan scan) {
    return scan.index().primary() && scan.spans().isAll()
        ? TableUsage.WHOLE_TABLE
        : scan.index().indexId();
  }

  public static void scan(TableUsage usage, IndexScan scan, long scans, long entries) {
    usage.read(scan.index().tableId(), indexId(scan), scans, entries);
  }

  /// Fetching rows for a secondary index does not count as a use of the primary key.
  public static void lookup(TableUsage usage, LookupJoin join, long keys, long found) {
    IndexLayout index = join.entries().index();
    IndexLayout source = sourceInTable(join.input(), index);
    if (source != null && !source.primary()) {
      usage.fetched(index.tableId(), source.indexId(), found);
    } else {
      usage.read(index.tableId(), index.indexId(), keys, found);
    }
  }

  /// Locking the rows that a scan has found does not count as a use of the primary key.
  public static void lookup(TableUsage usage, KeyLookup lookup, long keys, long found) {
    IndexLayout index = lookup.index();
    IndexLayout source = sourceInTable(lookup.input(), index);
    if (source == null) {
      usage.read(index.tableId(), index.indexId(), keys, found);
    } else if (!source.primary()) {
      usage.fetched(index.tableId(), source.indexId(), found);
    }
  }

  /// The index that the input reads last, if `wanted` is the primary one of the same table.
  private static @Nullable IndexLayout sourceInTable(PhysicalPlan input, IndexLayout wanted) {
    IndexLayout source = wanted.primary() ? source(input) : null;
    return source != null && source.tableId() == wanted.tableId() ? source : null;
  }

  private static @Nullable IndexLayout source(PhysicalPlan plan) {
    return switch (plan) {
      case IndexScan scan -> scan.index();
      case PhysicalPlan.InvertedScan scan -> scan.table().index();
      case PhysicalPlan.VectorScan scan -> scan.table().index();
      case PhysicalPlan.PointGet get -> get.index();
      case KeyLookup lookup -> lookup.index();
      case LookupJoin join -> join.entries().index();
      case PhysicalPlan.Unary above -> source(above.input());
      default -> null;
    };
  }
}
