package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.bind.query.OpenQuery;
import io.massifdb.sqlfrontend.bind.query.Output;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.MergeAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.NlsString;

/// Binds the RETURNING of MERGE. Each clause returns the columns that it reads, and a query
/// computes the result from the rows of all clauses, which it puts back into the source's order.
final class MergeReturning {
  private final Statement.Merge merge;
  private final Column action;
  private final List<Column> order;
  private final Binding binding;
  private final Returning returning;

  /// @param action the number of each row's clause
  MergeReturning(
      Statement.Merge merge, DmlTarget target, MergeJoin join, Column action, Scope scope) {
    this.merge = merge;
    this.action = action;
    this.order = join.order();
    this.binding = scope.binding();
    scope.level().setMergeAction(byAction(SqlType.TEXT, this::command));
    RexNode remains =
        byAction(
            SqlType.BOOLEAN, it -> binding.rex().makeLiteral(!(it instanceof MergeAction.Delete)));
    target.returnsStamp(() -> stamp(remains, join.oldRow().row().entry()));
    this.returning =
        new Returning(
            merge.returning(),
            target,
            row -> join.names(Statement.MergeMatch.SOURCE_ONLY).beside(Namespace.of(row)),
            join.oldRow(),
            new RowVersion.WrittenIf(remains),
            ReturnedXmax.NONE,
            scope);
    returning.alsoRead(order);
  }

  /// A deleted row is returned with the stamp that it had.
  private RexNode stamp(RexNode remains, RangeEntry old) {
    RexNode before = requireNonNull(requireNonNull(old.relation()).stamp()).get();
    return binding.call(
        SqlType.INT8,
        SqlStdOperatorTable.CASE,
        List.of(remains, SystemColumns.ownStamp(binding), before));
  }

  private RexNode command(MergeAction kind) {
    String word =
        switch (kind) {
          case MergeAction.Insert _ -> "INSERT";
          case MergeAction.Update _ -> "UPDATE";
          case MergeAction.Delete _ -> "DELETE";
          case MergeAction.Nothing _ -> "NOTHING";
        };
    return binding.call(
        SqlType.TEXT,
        SqlStdOperatorTable.CAST,
        List.of(binding.rex().makeCharLiteral(new NlsString(word, null, null))));
  }

  /// Returns, for each row, the value for the action of its clause.
  private RexNode byAction(SqlType type, Function<MergeAction, RexNode> value) {
    List<RexNode> alternatives = new ArrayList<>();
    for (int i = 0; i < merge.clauses().size(); i++) {
      alternatives.add(MergeBinder.is(action, MergeBinder.number(merge, i), binding));
      alternatives.add(value.apply(merge.clauses().get(i).action()));
    }
    alternatives.add(binding.nullOf(type));
    return binding.call(type, SqlStdOperatorTable.CASE, alternatives);
  }

  /// The columns of the join that each clause's query must output last.
  List<Column> joined() {
    return returning.joined();
  }

  BoundStatement.RowExpressions ofClause() {
    return returning.readColumns();
  }

  /// @param steps the join, and then the clauses
  BoundStatement around(List<BoundStatement.Step> steps) {
    List<Rows> clauses = Each.map(steps.subList(1, steps.size()), it -> returning.scan(it.name()));
    Rows first = clauses.getFirst();
    RelNode all =
        clauses.size() == 1
            ? first.node()
            : LogicalUnion.create(Each.map(clauses, Rows::node), true);
    Rows rows = first.over(all);
    BoundQuery result =
        returning.hasSubQuery() ? sortedLast(rows) : returning.over(sorted(rows)).finish();
    return new BoundStatement.WithSteps(
        steps, new BoundStatement.Select(result), BoundStatement.Outcome.MERGE);
  }

  /// A sub-query may become a join, which loses the order of its input.
  private BoundQuery sortedLast(Rows rows) {
    OpenQuery query = returning.over(rows);
    Map<Column, RexNode> computed = new LinkedHashMap<>();
    UnaryOperator<RexNode> first = Assignments.into(computed, query.scope());
    Coercion coercion = new Coercion(binding);
    List<Output> outputs =
        Each.map(
            query.outputs(),
            it ->
                new Output(
                    it.name(),
                    Value.of(first.apply(coercion.resolveUnknown(it.value()))),
                    it.origin()));
    return new OpenQuery(query.scope(), sorted(rows.extend(computed)), outputs).finish();
  }

  private Rows sorted(Rows rows) {
    List<RelFieldCollation> keys =
        Each.map(order, it -> new RelFieldCollation(rows.columns().indexOf(it)));
    return rows.over(LogicalSort.create(rows.node(), RelCollations.of(keys), null, null));
  }
}
