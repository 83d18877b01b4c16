package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Maps the values of an INSERT to columns and fills in defaults.
final class InsertedRow {
  private final DmlTarget target;
  private final List<SqlIdentifier> names;
  private final String overriding;
  private final Binding binding;
  private final List<ColumnDescriptor> offered = new ArrayList<>();
  private final Map<Integer, RexNode> defaults = new HashMap<>();

  /// The table's columns that receive values; filled by [#setWidth].
  private final List<ColumnDescriptor> given = new ArrayList<>();

  InsertedRow(DmlTarget target, List<SqlIdentifier> names, String overriding, Binding binding) {
    this.target = target;
    this.names = names;
    this.overriding = overriding;
    this.binding = binding;
    Set<Integer> seen = new HashSet<>();
    for (SqlIdentifier name : names) {
      offered.add(target.column(name));
      if (!seen.add(offered.getLast().id())) {
        throw Errors.at(
            name,
            SqlState.DUPLICATE_COLUMN,
            "column \"" + name.getSimple() + "\" specified more than once");
      }
    }
    if (names.isEmpty()) {
      offered.addAll(target.named().visibleColumns());
    }
  }

  static List<ColumnDescriptor> written(TableDescriptor table) {
    return table.columns().stream().filter(column -> column.state().isWritten()).toList();
  }

  /// Sets and checks the number of values in a row. `positions` locates each value for errors.
  void setWidth(int width, IntUnaryOperator positions) {
    if (width > offered.size()) {
      throw Errors.at(
          positions.applyAsInt(offered.size()),
          SqlState.SYNTAX_ERROR,
          "INSERT has more expressions than target columns");
    }
    if (width < names.size()) {
      throw Errors.at(
          names.get(width),
          SqlState.SYNTAX_ERROR,
          "INSERT has more target columns than expressions");
    }
    Set<Integer> seen = new HashSet<>();
    for (ColumnDescriptor column : offered.subList(0, width)) {
      given.add(target.written(column, "insert"));
      if (!seen.add(given.getLast().id())) {
        throw Assignments.repeated(given.getLast(), 0);
      }
    }
    if (!target.isDefinition()) {
      target.requireStorableDefaults();
    }
    if (width == 0) {
      target.note("insert", Access.ANY_COLUMN);
    }
  }

  /// The columns of the named relation that get values, once the width is known.
  List<ColumnDescriptor> named() {
    return offered.subList(0, given.size());
  }

  /// The values of one row of VALUES; null stands for DEFAULT.
  static List<@Nullable Value> bind(List<Expr> row, ExpressionBinder expressions) {
    List<@Nullable Value> values = new ArrayList<>(row.size());
    for (Expr cell : row) {
      switch (cell) {
        case Expr.Default _ -> values.add(null);
        case Expr.Star _, Expr.AllFields _ -> values.addAll(expressions.expand(List.of(cell)));
        default -> values.add(expressions.bind(cell));
      }
    }
    return values;
  }

  static int position(@Nullable Value value) {
    return value == null ? 0 : value.position();
  }

  List<RexNode> convert(List<? extends @Nullable Value> values) {
    List<RexNode> converted = new ArrayList<>(values.size());
    for (Value value : values) {
      converted.add(convert(value, given.get(converted.size())));
    }
    return converted;
  }

  private RexNode convert(@Nullable Value value, ColumnDescriptor column) {
    if (value != null && target.isDefinition()) {
      return TableExpressions.assigned(value, column, binding);
    }
    if (value == null || isOverridden(column)) {
      return defaultOf(column);
    }
    requireWritable(column);
    return TableExpressions.assigned(value, column, binding);
  }

  private boolean isOverridden(ColumnDescriptor column) {
    return column.filling().isIdentity() && overriding.equals("user");
  }

  private void requireWritable(ColumnDescriptor column) {
    boolean identity = column.filling().isIdentity();
    if (column.isGenerated()
        || (column.filling() == ColumnDescriptor.Filling.IDENTITY_ALWAYS
            && !overriding.equals("system"))) {
      throw new SqlException(
          SqlState.GENERATED_ALWAYS,
          "cannot insert a non-DEFAULT value into column \"" + column.name() + "\"",
          "Column \"%s\" is %s."
              .formatted(
                  column.name(),
                  identity
                      ? "an identity column defined as GENERATED ALWAYS"
                      : "a generated column"),
          identity ? "Use OVERRIDING SYSTEM VALUE to override." : null);
    }
  }

  private RexNode defaultOf(ColumnDescriptor column) {
    return defaults.computeIfAbsent(
        column.id(), _ -> TableExpressions.defaultOf(giverOfDefault(column), binding));
  }

  /// For the table, the default of a view is a value like any other that the statement gives.
  private ColumnDescriptor giverOfDefault(ColumnDescriptor column) {
    ColumnDescriptor shown =
        target.isDefinition() || isOverridden(column) ? null : target.viewDefault(column);
    if (shown == null) {
      return column;
    }
    requireWritable(column);
    return shown;
  }

  /// A value for each written column: the converted one, or the default.
  List<RexNode> complete(List<RexNode> converted) {
    Map<Integer, RexNode> byId = new HashMap<>();
    given.forEach(column -> byId.put(column.id(), converted.get(byId.size())));
    return written(target.table()).stream()
        .map(it -> Objects.requireNonNullElseGet(byId.get(it.id()), () -> defaultOf(it)))
        .toList();
  }
}
