package io.massifdb.planner.translate;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.expression.Expression;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.planner.plan.SystemAccess;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;

/// Plans the read of a system table.
final class SystemReads {
  private SystemReads() {}

  static Piece of(
      SystemTable table,
      CatalogSnapshot catalog,
      SortedSet<Integer> needed,
      List<Expression> conditions) {
    List<OutputColumn> columns = new ArrayList<>();
    int[] positions = new int[table.columns().size()];
    Arrays.fill(positions, Piece.ABSENT);
    for (int column : needed) {
      positions[column] = columns.size();
      columns.add(
          new OutputColumn(table.columns().get(column).name(), table.columns().get(column).type()));
    }
    PhysicalPlan plan =
        new SystemTableScan(
            columns,
            table.schema(),
            table.name(),
            List.copyOf(needed),
            new SystemAccess(RelationOids.of(table, conditions), 100, 100));
    return RelTranslator.filtered(new Piece(plan, positions, 100), conditions);
  }
}
