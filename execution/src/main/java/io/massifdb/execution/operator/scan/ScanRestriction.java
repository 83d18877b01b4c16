package io.massifdb.execution.operator.scan;

import io.massifdb.execution.operator.Restrictable;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanAggregation;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gathers which rows of a scan a join has a use for, and has them tested beside the data.
///
/// @param plan the scan
/// @param aggregation of its rows; null = none
public record ScanRestriction(
    IndexScan plan, @Nullable ScanAggregation aggregation, List<ScanProgram.JoinKey> keys)
    implements Restrictable {
  private static final int ABSENT = -1;

  public ScanRestriction(IndexScan plan, @Nullable ScanAggregation aggregation) {
    this(plan, aggregation, new ArrayList<>());
  }

  @Override
  public void restrict(int column, KeyFilter partners) {
    // A limit and locks are for the rows that the plan names.
    int source = plan.limit() != null || plan.locking().locks() ? ABSENT : source(column);
    if (source != ABSENT) {
      keys.add(new ScanProgram.JoinKey(source, partners));
    }
  }

  /// Which of the entry's columns is delivered there.
  private int source(int column) {
    int shown = column;
    if (aggregation != null) {
      List<Integer> groups = aggregation.groups();
      shown = column < groups.size() ? groups.get(column) : ABSENT;
    }
    if (shown == ABSENT || plan.projections().isEmpty()) {
      return shown;
    }
    return plan.projections().get(shown) instanceof Column source ? source.index() : ABSENT;
  }

  /// The tests; what comes next starts anew.
  public List<ScanProgram.JoinKey> takeKeys() {
    List<ScanProgram.JoinKey> taken = List.copyOf(keys);
    keys.clear();
    return taken;
  }

  /// The program with the tests; what comes next starts anew.
  public ScanProgram take(ScanProgram program) {
    ScanProgram tested = keys.isEmpty() ? program : program.joining(keys);
    keys.clear();
    return tested;
  }
}
