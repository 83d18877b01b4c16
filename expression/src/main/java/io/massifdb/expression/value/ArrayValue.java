package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An array of any number of dimensions; the elements stand in row-major order.
///
/// @param dimensions length of each dimension; empty for the empty array
/// @param lowerBounds first subscript of each dimension
public record ArrayValue(
    SqlType element,
    List<@Nullable Object> values,
    List<Integer> dimensions,
    List<Integer> lowerBounds) {
  // Not compact: the class file would lose the annotation of the elements.
  public ArrayValue(
      SqlType element,
      List<@Nullable Object> values,
      List<Integer> dimensions,
      List<Integer> lowerBounds) {

    this.element = element;
    this.values = ElementList.of(values);
    this.dimensions = List.copyOf(dimensions);
    this.lowerBounds = List.copyOf(lowerBounds);
  }

  /// A one-dimensional array with subscripts from 1.
  public static ArrayValue of(SqlType element, List<? extends @Nullable Object> values) {
    List<@Nullable Object> copy = ElementList.of(values);
    return copy.isEmpty()
        ? new ArrayValue(element, copy, List.of(), List.of())
        : new ArrayValue(element, copy, List.of(copy.size()), List.of(1));
  }

  /// Returns this array, unless a subscript is one that the text form of an array cannot have.
  public ArrayValue requireBounds() {
    for (int i = 0; i < dimensions.size(); i++) {
      if ((long) lowerBounds.get(i) + dimensions.get(i) > Integer.MAX_VALUE) {
        throw new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "array lower bound is too large: " + lowerBounds.get(i));
      }
    }
    return this;
  }

  public int size() {
    return values.size();
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }
}
