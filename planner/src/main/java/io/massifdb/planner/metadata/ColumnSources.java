package io.massifdb.planner.metadata;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.jspecify.annotations.Nullable;

/// Follows a column of a logical node down to the column of a table that it shows unchanged.
final class ColumnSources {
  private final Statistics statistics;

  ColumnSources(Statistics statistics) {
    this.statistics = statistics;
  }

  @Nullable ColumnStatistics column(RelNode vertex, int column) {
    RelNode node = vertex.stripped();
    return switch (node) {
      case TableScan scan -> {
        TableDescriptor table = scan.getTable().unwrap(TableDescriptor.class);
        yield table == null
            ? null
            : statistics.table(table.id()).column(table.publicColumns().get(column).id());
      }
      case Project project ->
          project.getProjects().get(column) instanceof RexInputRef source
              ? column(project.getInput(), source.getIndex())
              : null;
      case Filter _, Sort _, SecurityBarrier _ -> column(node.getInput(0), column);
      case Aggregate aggregate when column < aggregate.getGroupCount() ->
          column(aggregate.getInput(), aggregate.getGroupSet().nth(column));
      case Join _, Correlate _ -> {
        int width = node.getInput(0).getRowType().getFieldCount();
        yield column < width
            ? column(node.getInput(0), column)
            : column(node.getInput(1), column - width);
      }
      default -> null;
    };
  }
}
