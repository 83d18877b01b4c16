package io.massifdb.expression.value;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Compares datums by their form, where `=` compares them by their value.
public final class Datums {
  private Datums() {}

  /// Whether nothing can tell two datums of one type apart. `equals` does not answer this, because
  /// it ignores the scale of a [Numeric] and the content of a `byte[]`.
  public static boolean areIdentical(@Nullable Object one, @Nullable Object other) {
    return switch (one) {
      case Numeric number when other instanceof Numeric it ->
          number.scale() == it.scale() && number.equals(it);
      case ArrayValue array when other instanceof ArrayValue it ->
          array.dimensions().equals(it.dimensions())
              && array.lowerBounds().equals(it.lowerBounds())
              && areAllIdentical(array.values(), it.values());
      case RecordValue row when other instanceof RecordValue it ->
          row.types().equals(it.types()) && areAllIdentical(row.values(), it.values());
      case null, default -> Objects.deepEquals(one, other);
    };
  }

  private static boolean areAllIdentical(
      List<@Nullable Object> some, List<@Nullable Object> others) {
    if (some.size() != others.size()) {
      return false;
    }
    for (int i = 0; i < some.size(); i++) {
      if (!areIdentical(some.get(i), others.get(i))) {
        return false;
      }
    }
    return true;
  }
}
