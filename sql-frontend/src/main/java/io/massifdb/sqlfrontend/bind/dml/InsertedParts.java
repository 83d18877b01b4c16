package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.ColumnPart;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;

/// Turns `INSERT INTO t (a[1], a[2], c.f) …` into an INSERT of whole columns. Each such column
/// begins as NULL, not as its default.
final class InsertedParts {
  private final List<SqlIdentifier> written;
  private final DmlTarget target;
  private final List<SqlIdentifier> columns = new ArrayList<>();

  /// For each written target its place in [#columns].
  private final List<Integer> places = new ArrayList<>();

  private final Map<String, Integer> assembled = new HashMap<>();

  InsertedParts(List<SqlIdentifier> written, DmlTarget target) {
    this.written = written;
    this.target = target;
    for (SqlIdentifier name : written) {
      int place =
          name instanceof ColumnPart
              ? assembled.computeIfAbsent(name.getSimple(), _ -> columns.size())
              : columns.size();
      places.add(place);
      if (place == columns.size()) {
        columns.add(name);
      }
    }
  }

  List<SqlIdentifier> columns() {
    return columns;
  }

  /// @param where the kind of INSERT that takes whole columns only
  void requireNone(String where) {
    for (SqlIdentifier name : columns) {
      if (name instanceof ColumnPart) {
        throw Errors.at(
            name,
            SqlState.FEATURE_NOT_SUPPORTED,
            "a subscript or a field among the columns of INSERT is not supported " + where);
      }
    }
  }

  /// Returns one value for each of [#columns], from the results of a query.
  List<Value> ofQuery(List<Value> results, Scope scope) {
    if (assembled.isEmpty()) {
      return results;
    }
    List<Attribute> attributes = new ArrayList<>();
    List<Expr> cells = new ArrayList<>();
    for (Value result : results) {
      // The subscripts are bound among these names, which must not capture one of theirs.
      String name = "........result." + cells.size() + "........";
      attributes.add(new Attribute(name, null, null, false, _ -> result.rex()));
      cells.add(
          result.isUntypedConstant() && result.source() instanceof Expr.Literal literal
              ? literal
              : new Expr.ColumnRef(List.of(name), result.position()));
    }
    Scope reading = scope.in(Clause.VALUES).seeing(Namespace.EMPTY.withColumns(attributes));
    return new ExpressionBinder(reading).bind(values(cells));
  }

  /// Returns one value for each of [#columns].
  List<Expr> values(List<Expr> cells) {
    if (assembled.isEmpty()) {
      return cells;
    }
    if (cells.size() != written.size()) {
      throw Errors.at(
          cells.isEmpty() ? 0 : cells.getLast().position(),
          SqlState.SYNTAX_ERROR,
          cells.size() > written.size()
              ? "INSERT has more expressions than target columns"
              : "INSERT has more target columns than expressions");
    }
    List<Expr> values = new ArrayList<>();
    for (int i = 0; i < cells.size(); i++) {
      Expr cell = cells.get(i);
      if (!(written.get(i) instanceof ColumnPart part)) {
        values.add(cell);
        continue;
      }
      if (cell instanceof Expr.Default) {
        throw Errors.at(
            part, SqlState.FEATURE_NOT_SUPPORTED, "cannot set a part of a column to DEFAULT");
      }
      int place = places.get(i);
      if (place == values.size()) {
        Expr nothing = new Expr.Literal(Expr.Literal.Kind.NULL, "null", cell.position());
        values.add(new Expr.Cast(nothing, target.column(part).type().asRead(), cell.position()));
      }
      values.set(place, part.assigned(values.get(place), cell));
    }
    return values;
  }
}
