package io.massifdb.planner.plan;

import io.massifdb.expression.Expression;
import java.util.List;

/// The value of a generated column.
///
/// @param ordinal of the column in the table row
/// @param value over the new table row; reads no generated column
public record GeneratedValue(int ordinal, Expression value) {
  /// With the values of generated columns in their place: an index's expression may read them.
  public GeneratedValue computing(List<GeneratedValue> all) {
    return new GeneratedValue(
        ordinal,
        ExpressionTree.transform(
            value,
            part -> {
              for (GeneratedValue other : all) {
                if (part instanceof Expression.Column column && column.index() == other.ordinal) {
                  return other.value;
                }
              }
              return part;
            }));
  }
}
