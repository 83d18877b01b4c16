package io.massifdb.sqlfrontend.bind.query;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.CodePointCollations;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;

/// VALUES.
public final class ValuesBinder {
  private ValuesBinder() {}

  static OpenQuery bind(QueryBody.Values values, Scope scope) {
    ExpressionBinder expressions = new ExpressionBinder(scope.in(Clause.VALUES));
    List<List<Value>> rows = new ArrayList<>(values.rows().size());
    for (List<Expr> row : values.rows()) {
      rows.add(expressions.expand(row));
      requireWidth(rows.getLast().size(), rows.getFirst().size(), row);
    }
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < rows.getFirst().size(); i++) {
      int place = i;
      types.add(
          expressions
              .coercion()
              .columnType("VALUES", rows.stream().map(row -> row.get(place)).toList()));
    }
    OpenQuery query =
        of(rows.stream().map(row -> expressions.coercion().implicit(row, types)).toList(), scope);
    CodePointCollations collations = scope.binding().codePointCollations();
    for (int i = 0; i < types.size(); i++) {
      int place = i;
      if (types.get(i).isCollatable()) {
        collations.noted(
            query.outputs().get(i).value(), collations.of(Each.map(rows, row -> row.get(place))));
      }
    }
    return query;
  }

  /// The parser has compared the rows, but not their expanded stars.
  public static void requireWidth(int width, int first, List<Expr> row) {
    if (width != first) {
      throw Errors.at(
          Trees.start(row.getFirst()),
          SqlState.SYNTAX_ERROR,
          "VALUES lists must all be the same length");
    }
  }

  /// Rows of literals are a constant table, whose conversions stand once above it: a thousand rows
  /// are one node and not a union of a thousand.
  ///
  /// @param rows each column of one type
  public static OpenQuery of(List<List<RexNode>> rows, Scope scope) {
    List<String> names =
        IntStream.rangeClosed(1, rows.getFirst().size()).mapToObj(i -> "column" + i).toList();
    if (rows.size() == 1) {
      return named(scope, Rows.one(scope), rows.getFirst(), names);
    }
    List<LiteralColumn> columns = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      int place = i;
      LiteralColumn column =
          LiteralColumn.of(rows.stream().map(row -> row.get(place)).toList(), scope.binding());
      if (column == null) {
        Rows one = Rows.one(scope);
        List<RelNode> each = rows.stream().<RelNode>map(row -> one.project(row, names)).toList();
        Rows union = scope.rows(LogicalUnion.create(each, true));
        return named(scope, union, union.readAll(), names);
      }
      columns.add(column);
    }
    RelDataTypeFactory.Builder type = scope.binding().types().builder();
    for (int i = 0; i < names.size(); i++) {
      type.add(names.get(i), columns.get(i).type());
    }
    ImmutableList.Builder<ImmutableList<RexLiteral>> tuples = ImmutableList.builder();
    for (int i = 0; i < rows.size(); i++) {
      Work.checkpoint();
      ImmutableList.Builder<RexLiteral> tuple = ImmutableList.builder();
      for (LiteralColumn column : columns) {
        tuple.add(column.literals().get(i));
      }
      tuples.add(tuple.build());
    }
    Rows table = scope.rows(Rows.values(scope.binding(), type.build(), tuples.build()));
    List<RexNode> values = new ArrayList<>();
    columns.forEach(it -> values.add(it.converted(table.columns().get(values.size()).read())));
    return named(scope, table, values, names);
  }

  private static OpenQuery named(Scope scope, Rows rows, List<RexNode> values, List<String> names) {
    List<Output> outputs = new ArrayList<>();
    names.forEach(
        name -> outputs.add(new Output(name, Value.of(values.get(outputs.size())), null)));
    return new OpenQuery(scope, rows, outputs);
  }
}
