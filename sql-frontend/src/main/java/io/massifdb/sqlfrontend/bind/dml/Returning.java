package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.query.OpenQuery;
import io.massifdb.sqlfrontend.bind.query.Output;
import io.massifdb.sqlfrontend.bind.query.Source;
import io.massifdb.sqlfrontend.bind.query.TargetList;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds RETURNING, which sees the written row and the other tables of UPDATE and DELETE.
final class Returning {
  private final Scope scope;
  private final List<Output> outputs;
  private final List<Column> row;
  private final List<Column> joined = new ArrayList<>();

  /// @param others what the statement joins the table with, the table's own entry first
  /// @param scope of the same query level as `others`
  Returning(
      List<Target> targets,
      DmlTarget target,
      @Nullable Source others,
      ReturnedXmax xmax,
      Scope scope) {
    this.scope = scope;
    if (targets.isEmpty()) {
      this.outputs = List.of();
      this.row = List.of();
      return;
    }
    DmlTarget.Row written = target.input(scope);
    this.row = written.rows().columns();
    RangeEntry entry = xmax.addedTo(written.entry(), targets, target, scope);
    Namespace names = Namespace.of(entry);
    this.outputs =
        TargetList.bind(
            targets,
            scope
                .seeing(others == null ? names : others.names().withFirst(entry))
                .in(Clause.RETURNING));
    Set<Column> read = new LinkedHashSet<>();
    outputs.forEach(
        it -> ColumnRewriter.references(it.value().rex()).forEach(use -> read.add(use.column())));
    row.forEach(read::remove);
    joined.addAll(read);
  }

  /// The columns of other tables that RETURNING reads. The statement's query must output them last.
  List<Column> joined() {
    return joined;
  }

  /// A row that the executor supplies, of the first columns and then the others.
  static Rows input(List<Column> first, List<Column> others, Scope scope) {
    List<Column> all = Stream.concat(first.stream(), others.stream()).toList();
    RelDataTypeFactory.Builder type = scope.binding().types().builder();
    all.forEach(column -> type.add(column.name(), column.type()));
    return new Rows(new InputRow(scope.binding().cluster(), type.uniquify().build()), all);
  }

  /// Builds the change with its RETURNING. If RETURNING has sub-queries, the change becomes a step
  /// that returns whole rows, and a query reads them.
  BoundStatement around(
      java.util.function.Function<BoundStatement.@Nullable RowExpressions, BoundStatement> change) {
    if (row.isEmpty()) {
      return change.apply(null);
    }
    Rows input = input(row, joined, scope);
    if (outputs.stream().noneMatch(it -> ExpressionSummary.of(it.value().rex()).hasSubQuery())) {
      OpenQuery query = new OpenQuery(scope, input, outputs);
      List<RexNode> values =
          query.values().stream().map(new Coercion(scope.binding())::resolveUnknown).toList();
      return change.apply(
          new BoundStatement.RowExpressions(
              input.project(values, query.names()), query.finish().columns()));
    }
    BoundStatement.RowExpressions whole = TableExpressions.of(input, input.readAll());
    String name = scope.binding().stepName("returned");
    RelNode stored = Scans.of(scope.binding().cluster(), name, input.node().getRowType());
    return new BoundStatement.WithSteps(
        List.of(new BoundStatement.Step(name, change.apply(whole), null)),
        new BoundStatement.Select(new OpenQuery(scope, input.over(stored), outputs).finish()),
        BoundStatement.Outcome.FIRST_STEP);
  }
}
