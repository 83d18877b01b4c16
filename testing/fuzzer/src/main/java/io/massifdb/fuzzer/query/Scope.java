package io.massifdb.fuzzer.query;

import io.massifdb.fuzzer.cases.ValueType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The columns that an expression may refer to.
///
/// @param columns of the query itself, or what it is grouped by
/// @param outer of the queries around it
/// @param grouped the rows below a grouping, over which aggregates are taken; null without one
record Scope(List<Column> columns, List<Column> outer, @Nullable Scope grouped) {
  /// A column, or an expression that a query is grouped by.
  ///
  /// @param plain whether it is a column and no expression
  record Column(String text, ValueType type, boolean plain) {
    /// Without the table.
    String name() {
      return text.substring(text.indexOf('.') + 1);
    }
  }

  static Scope of(List<Column> columns, List<Column> outer) {
    return new Scope(List.copyOf(columns), List.copyOf(outer), null);
  }

  /// Returns the columns that a subquery may refer to.
  List<Column> seenFromInside() {
    List<Column> seen = new ArrayList<>(outer);
    columns.stream().filter(Column::plain).forEach(seen::add);
    return seen;
  }

  List<Column> of(ValueType type) {
    return columns.stream().filter(column -> column.type() == type).toList();
  }

  List<Column> outerOf(ValueType type) {
    return outer.stream().filter(column -> column.type() == type).toList();
  }
}
