package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.RowValues;
import io.massifdb.sqlfrontend.bind.query.OpenQuery;
import io.massifdb.sqlfrontend.bind.query.QueryBinder;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The SET of UPDATE, ON CONFLICT and MERGE: columns of the table with their new values.
final class Assignments {
  private final DmlTarget target;
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final UnaryOperator<RexNode> once;
  private final Map<Integer, RexNode> values = new LinkedHashMap<>();

  /// @param once wraps a row value that feeds several columns, so that it is evaluated once
  Assignments(
      List<Statement.Assignment> assignments,
      DmlTarget target,
      Scope scope,
      UnaryOperator<RexNode> once) {
    this.once = once;
    this.target = target;
    this.expressions = new ExpressionBinder(scope.in(Clause.UPDATE));
    this.binding = scope.binding();
    assignments.forEach(this::add);
    // PostgreSQL computes the values in the order of the table's columns.
    if (values.size() > 1
        && Each.any(values.values(), it -> ExpressionSummary.of(it).isVolatile())) {
      for (ColumnDescriptor column : target.table().columns()) {
        RexNode value = values.remove(column.id());
        if (value != null) {
          values.put(column.id(), value);
        }
      }
    }
  }

  /// Makes each value a column, which the caller adds to its rows.
  static UnaryOperator<RexNode> into(Map<Column, RexNode> columns, Scope scope) {
    return value -> {
      Column column = scope.column("row", value.getType());
      columns.put(column, value);
      return column.read();
    };
  }

  List<Integer> columnIds() {
    return List.copyOf(values.keySet());
  }

  /// The values, already converted to their columns' types.
  List<RexNode> values() {
    return List.copyOf(values.values());
  }

  static SqlException repeated(ColumnDescriptor column, int position) {
    return Errors.at(
        position,
        SqlState.SYNTAX_ERROR,
        "multiple assignments to same column \"" + column.name() + "\"");
  }

  private void add(Statement.Assignment assignment) {
    List<SqlIdentifier> names = assignment.columns();
    List<ColumnDescriptor> columns =
        names.stream().map(it -> target.written(target.column(it), "update")).toList();
    List<? extends @Nullable Value> given = given(assignment, columns);
    for (int i = 0; i < columns.size(); i++) {
      ColumnDescriptor column = columns.get(i);
      Value value = given.get(i);
      if ((value != null || target.hasViewDefault(target.column(names.get(i))))
          && !target.isDefinition()
          && (column.isGenerated()
              || column.filling() == ColumnDescriptor.Filling.IDENTITY_ALWAYS)) {
        throw Errors.at(
            names.get(i),
            SqlState.GENERATED_ALWAYS,
            "column \"" + column.name() + "\" can only be updated to DEFAULT");
      }
      RexNode converted =
          value == null
              ? target.defaultInUpdate(target.column(names.get(i)), column)
              : TableExpressions.assigned(value, column, binding);
      if (values.put(column.id(), converted) != null) {
        throw repeated(column, Errors.position(names.get(i)));
      }
    }
  }

  /// One for each column; null stands for DEFAULT.
  private List<? extends @Nullable Value> given(
      Statement.Assignment assignment, List<ColumnDescriptor> columns) {
    Expr value = assignment.value();
    // A stored routine may have `(a) = 1`, and `a = ROW(1)` for a column that is no row.
    boolean lenient = binding.isLenient();
    boolean listed = assignment.listed() || (lenient && columns.getFirst().type().row() == null);
    if (listed && value instanceof Expr.Row row) {
      return counted(InsertedRow.bind(row.fields(), expressions), columns, value);
    }
    boolean queried =
        value instanceof Expr.SubQuery query && query.kind() == Expr.SubQuery.Kind.SCALAR;
    if (columns.size() == 1 && (!assignment.listed() || queried || lenient)) {
      return Collections.singletonList(
          value instanceof Expr.Default ? null : expressions.bind(value));
    }
    if (queried) {
      return fields((Expr.SubQuery) value, columns);
    }
    throw Errors.at(
        value.position(),
        SqlState.FEATURE_NOT_SUPPORTED,
        "source for a multiple-column UPDATE item must be a sub-SELECT or ROW() expression");
  }

  private static <T extends List<?>> T counted(
      T values, List<ColumnDescriptor> columns, Expr source) {
    if (values.size() != columns.size()) {
      throw Errors.at(
          source.position(),
          SqlState.SYNTAX_ERROR,
          "number of columns does not match number of values");
    }
    return values;
  }

  /// The query gives one row as its value, of which each column takes a field.
  private List<Value> fields(Expr.SubQuery written, List<ColumnDescriptor> columns) {
    OpenQuery query = QueryBinder.bind(written.query(), expressions.scope());
    List<Value> converted = new ArrayList<>();
    for (Value value : counted(query.values(), columns, written)) {
      converted.add(
          Value.of(TableExpressions.assigned(value, columns.get(converted.size()), binding)));
    }
    RowValues rows = new RowValues(binding);
    RelNode row = query.rows().project(List.of(rows.anonymous(converted).rex()), List.of("row"));
    return rows.fields(Value.of(once.apply(RexSubQuery.scalar(row))));
  }
}
