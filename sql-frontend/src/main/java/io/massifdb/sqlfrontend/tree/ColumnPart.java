package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// A column's name with the subscripts and fields behind it, as the target of INSERT or SET.
public final class ColumnPart extends SqlIdentifier {
  /// One step from a value to a part of it.
  public sealed interface Step {}

  /// `[i][j]`.
  public record Subscripts(List<Expr.Index> indexes) implements Step {}

  /// `.name`.
  public record Field(String name) implements Step {}

  private final List<Step> steps;

  public ColumnPart(SqlIdentifier column, List<Step> steps) {
    super(column.names, column.getParserPosition());
    this.steps = List.copyOf(steps);
  }

  /// Returns the column's value `whole` with `value` in this part.
  public Expr assigned(Expr whole, Expr value) {
    return assigned(whole, 0, value);
  }

  private Expr assigned(Expr old, int step, Expr value) {
    if (step == steps.size()) {
      return value;
    }
    int position = getParserPosition().getColumnNum();
    return switch (steps.get(step)) {
      case Subscripts(var indexes) -> {
        Expr part = new Expr.Subscript(old, indexes, null, position);
        yield new Expr.Subscript(old, indexes, assigned(part, step + 1, value), position);
      }
      case Field(String name) -> {
        Expr part = new Expr.Field(old, name, position);
        yield new Expr.WithField(old, name, assigned(part, step + 1, value), position);
      }
    };
  }
}
