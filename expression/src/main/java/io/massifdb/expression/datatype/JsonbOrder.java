package io.massifdb.expression.datatype;

import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.value.Numeric;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's order of `jsonb` values.
///
/// @param collation of their strings and keys; null for code points
record JsonbOrder(@Nullable Collation collation) {
  int compare(String left, String right) {
    return compareDocuments(JsonText.stored(left), JsonText.stored(right));
  }

  private int compareStrings(String left, String right) {
    return collation == null
        ? Texts.compareText(left, right)
        : collation.order(false).compare(left, right);
  }

  /// Object > Array > Boolean > Number > String > Null, as jsonb.
  private static int jsonRank(Object value) {
    if (value instanceof Map<?, ?>) {
      return 5;
    }
    if (value instanceof List<?>) {
      return 4;
    }
    if (value instanceof Boolean) {
      return 3;
    }
    return value instanceof Numeric ? 2 : value instanceof String ? 1 : 0;
  }

  /// For historical reasons an empty array that is a whole document comes before all scalars.
  private int compareDocuments(Object left, Object right) {
    boolean leftEmpty = left instanceof List<?> array && array.isEmpty();
    boolean rightEmpty = right instanceof List<?> array && array.isEmpty();
    if (leftEmpty && jsonRank(right) < 4) {
      return -1;
    }
    return rightEmpty && jsonRank(left) < 4 ? 1 : compareJson(left, right);
  }

  private int compareJson(Object left, Object right) {
    int rank = Integer.compare(jsonRank(left), jsonRank(right));
    if (rank != 0) {
      return rank;
    }
    return switch (left) {
      case Numeric number -> number.compareTo((Numeric) right);
      case String text -> compareStrings(text, (String) right);
      case Boolean truth -> truth.compareTo((Boolean) right);
      case List<?> array -> compareJsonArrays(array, (List<?>) right);
      case Map<?, ?> object -> compareJsonObjects(object, (Map<?, ?>) right);
      default -> 0;
    };
  }

  private int compareJsonArrays(List<?> left, List<?> right) {
    if (left.size() != right.size()) {
      return Integer.compare(left.size(), right.size());
    }
    for (int i = 0; i < left.size(); i++) {
      int order =
          compareJson(Objects.requireNonNull(left.get(i)), Objects.requireNonNull(right.get(i)));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private int compareJsonObjects(Map<?, ?> left, Map<?, ?> right) {
    if (left.size() != right.size()) {
      return Integer.compare(left.size(), right.size());
    }
    Iterator<? extends Map.Entry<?, ?>> others = right.entrySet().iterator();
    for (Map.Entry<?, ?> entry : left.entrySet()) {
      Map.Entry<?, ?> other = others.next();
      int order = compareStrings((String) entry.getKey(), (String) other.getKey());
      if (order == 0) {
        order =
            compareJson(
                Objects.requireNonNull(entry.getValue()), Objects.requireNonNull(other.getValue()));
      }
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }
}
