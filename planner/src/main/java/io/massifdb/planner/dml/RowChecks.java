package io.massifdb.planner.dml;

import com.google.common.collect.ImmutableSet;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.index.IndexedLayouts;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.planner.translate.QueryPlanner;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.parser.SqlParser;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// Plans the checks that a new row must pass.
final class RowChecks {
  private RowChecks() {}

  /// Returns the check that a row is within the partition's bounds, or nothing if there are no
  /// bounds.
  static List<RowCheck> ofPartition(
      TableDescriptor table,
      TableLayout layout,
      String name,
      CheckKind kind,
      QueryPlanner queries) {
    String sql = PartitionConstraint.of(queries.definitions().catalog(), table);
    if (sql == null) {
      return List.of();
    }
    BoundStatement.RowExpressions condition =
        queries
            .definitions()
            .binder(table.databaseId())
            .expression(
                SqlParser.parseExpression(StoredText.resolved(sql)).node(),
                Clause.CHECK,
                table,
                null);
    return List.of(
        of(
            new BoundStatement.Check(name, kind, condition),
            IndexedLayouts.publicToLayout(table, layout, 0),
            queries));
  }

  /// @param places maps a public column of the table to its index in the executor's row
  static RowCheck of(BoundStatement.Check check, IntUnaryOperator places, QueryPlanner queries) {
    Project values = check.condition().values();
    if (!RexUtil.SubQueryFinder.containsSubQuery(values)) {
      return new RowCheck(
          check.name(),
          queries.definitions().translate(check.condition(), places).getFirst(),
          check.kind(),
          null);
    }
    RelNode stored =
        Scans.of(values.getCluster(), RowCheck.Query.ROWS, values.getInput().getRowType());
    RexNode fails =
        values
            .getCluster()
            .getRexBuilder()
            .makeCall(SqlStdOperatorTable.IS_FALSE, values.getProjects().getFirst());
    RelNode failing =
        LogicalFilter.create(stored, fails, ImmutableSet.copyOf(values.getVariablesSet()));
    List<Expression> row = new ArrayList<>();
    List<Heading> columns = new ArrayList<>();
    for (SqlType type : RelTypes.types(stored)) {
      columns.add(new Heading(stored.getRowType().getFieldNames().get(row.size()), type, null));
      row.add(new Expression.Column(places.applyAsInt(row.size()), type));
    }
    return new RowCheck(
        check.name(),
        new Expression.Constant(false, SqlType.BOOLEAN),
        check.kind(),
        new RowCheck.Query(row, queries.plan(new BoundQuery(failing, columns))));
  }
}
