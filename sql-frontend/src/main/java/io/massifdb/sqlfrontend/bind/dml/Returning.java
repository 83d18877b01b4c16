package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.query.OpenQuery;
import io.massifdb.sqlfrontend.bind.query.Output;
import io.massifdb.sqlfrontend.bind.query.TargetList;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.ReturningClause;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds RETURNING, which sees the written row, its versions [old and new][OldAndNew], and the
/// statement's other tables.
final class Returning {
  private final Scope scope;
  private final List<Output> outputs;
  private final List<Column> row;
  private final Set<Column> read = new LinkedHashSet<>();
  private final List<Column> joined = new ArrayList<>();

  /// @param tables gives the names of all the statement's tables, from the entry of the written row
  /// @param scope of the same query level as those tables
  Returning(
      ReturningClause clause,
      DmlTarget target,
      Function<RangeEntry, Namespace> tables,
      RowVersion before,
      RowVersion after,
      ReturnedXmax xmax,
      Scope scope) {
    this.scope = scope;
    if (clause.isEmpty()) {
      this.outputs = List.of();
      this.row = List.of();
      return;
    }
    DmlTarget.Row written = target.written(scope);
    this.row = written.rows().columns();
    RangeEntry entry = xmax.addedTo(written.entry(), before, clause.targets(), target, scope);
    OldAndNew versions =
        new OldAndNew(
            clause,
            before,
            after,
            target,
            new DmlTarget.Row(written.rows(), entry, written.views()),
            scope);
    this.outputs =
        versions.complete(
            TargetList.bind(
                clause.targets(), versions.scope(tables.apply(entry)).in(Clause.RETURNING)));
    if (outputs.isEmpty()) {
      throw Errors.at(
          clause.targets().getFirst().value().position(),
          SqlState.SYNTAX_ERROR,
          "RETURNING must have at least one column");
    }
    outputs.forEach(it ->
        alsoRead(Each.map(ColumnRewriter.references(it.value().rex()), Column.Reference::column)));
  }

  /// Makes the change supply these columns, whether or not an output needs them.
  void alsoRead(List<Column> columns) {
    for (Column column : columns) {
      if (read.add(column) && !row.contains(column)) {
        joined.add(column);
      }
    }
  }

  /// The columns that RETURNING reads besides those of the written row. The statement's query must
  /// output them last.
  List<Column> joined() {
    return joined;
  }

  /// Fixes what follows the written row, for an executor that supplies it without a query.
  void followedBy(List<Column> columns) {
    if (!joined.isEmpty()) {
      joined.clear();
      joined.addAll(columns);
    }
  }

  /// A row that the executor supplies, of the first columns and then the others.
  static Rows input(List<Column> first, List<Column> others, Scope scope) {
    List<Column> all = Stream.concat(first.stream(), others.stream()).toList();
    RelDataTypeFactory.Builder type = scope.binding().types().builder();
    all.forEach(column -> type.add(column.name(), column.type()));
    return new Rows(new InputRow(scope.binding().cluster(), type.uniquify().build()), all);
  }

  /// Builds the change with its RETURNING. If RETURNING has sub-queries, the change becomes a step,
  /// and a query reads its rows.
  BoundStatement around(Function<BoundStatement.@Nullable RowExpressions, BoundStatement> change) {
    if (row.isEmpty()) {
      return change.apply(null);
    }
    if (hasSubQuery()) {
      String name = scope.binding().stepName("returned");
      return new BoundStatement.WithSteps(
          List.of(new BoundStatement.Step(name, change.apply(readColumns()), null)),
          new BoundStatement.Select(over(scan(name)).finish()),
          BoundStatement.Outcome.FIRST_STEP);
    }
    Rows input = input(row, joined, scope);
    OpenQuery query = over(input);
    List<RexNode> values = Each.map(query.values(), new Coercion(scope.binding())::resolveUnknown);
    return change.apply(
        new BoundStatement.RowExpressions(
            input.project(values, query.names()), query.finish().columns()));
  }

  /// Returns a RETURNING of just the columns that the outputs read.
  BoundStatement.RowExpressions readColumns() {
    return TableExpressions.of(input(row, joined, scope), Each.map(kept(), Column::read));
  }

  /// Rows need at least one column.
  private List<Column> kept() {
    return read.isEmpty() ? row.subList(0, 1) : List.copyOf(read);
  }

  /// Scans the rows of a step that returns the [#readColumns].
  Rows scan(String step) {
    Rows kept = input(kept(), List.of(), scope);
    return kept.over(Scans.of(scope.binding().cluster(), step, kept.node().getRowType()));
  }

  boolean hasSubQuery() {
    return Each.any(outputs, it -> ExpressionSummary.of(it.value().rex()).hasSubQuery());
  }

  /// The outputs over rows that have the columns which they read.
  OpenQuery over(Rows rows) {
    return new OpenQuery(scope, rows, outputs);
  }
}
