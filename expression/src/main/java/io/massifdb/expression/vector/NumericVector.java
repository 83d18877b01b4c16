package io.massifdb.expression.vector;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decimal numbers. Most have digits that fit into a long, with a small scale, and need no object;
/// the others stand beside them.
public final class NumericVector extends Vector {
  /// The scale that marks a number held as an object.
  private static final byte LARGE = -1;

  private long[] digits;
  private byte[] scales;

  /// Null as long as there is no large number.
  private @Nullable Numeric @Nullable [] large;

  private long largeBytes;

  public NumericVector(SqlType type, int capacity) {
    super(type, capacity);
    this.digits = new long[capacity];
    this.scales = new byte[capacity];
  }

  /// Whether [#unscaled] and [#scale] are the whole number.
  public boolean isCompact(int row) {
    return scales[row] != LARGE;
  }

  public long unscaled(int row) {
    return digits[row];
  }

  public int scale(int row) {
    return scales[row];
  }

  public Numeric getNumeric(int row) {
    return scales[row] == LARGE ? large(row) : Numeric.of(digits[row], scales[row]);
  }

  private Numeric large(int row) {
    return Objects.requireNonNull(Objects.requireNonNull(large)[row]);
  }

  /// Sets the number `unscaled / 10^scale`.
  public void setNumber(int row, long unscaled, int scale) {
    if (scale > Byte.MAX_VALUE) {
      setLarge(row, Numeric.of(unscaled, scale));
    } else {
      digits[row] = unscaled;
      scales[row] = (byte) scale;
    }
  }

  public void setNumeric(int row, Numeric number) {
    if (number.isCompact()) {
      setNumber(row, number.unscaled(), number.scale());
    } else {
      setLarge(row, number);
    }
  }

  private void setLarge(int row, Numeric number) {
    @Nullable Numeric[] objects = large;
    if (objects == null || objects.length <= row) {
      objects =
          objects == null
              ? new @Nullable Numeric[digits.length]
              : Arrays.copyOf(objects, digits.length);
      large = objects;
    }
    Numeric old = objects[row];
    largeBytes += number.digitBytes() - (old == null ? 0 : old.digitBytes());
    objects[row] = number;
    scales[row] = LARGE;
  }

  /// Order of two numbers that are not NULL.
  public int compare(int row, NumericVector other, int otherRow) {
    if (scales[row] == other.scales[otherRow] && scales[row] != LARGE) {
      return Long.compare(digits[row], other.digits[otherRow]);
    }
    return getNumeric(row).compareTo(other.getNumeric(otherRow));
  }

  @Override
  void spreadValue() {
    if (scales[0] == LARGE) {
      Numeric number = large(0);
      for (int row = 1; row < size(); row++) {
        setLarge(row, number);
      }
    } else {
      Arrays.fill(digits, 1, size(), digits[0]);
      Arrays.fill(scales, 1, size(), scales[0]);
    }
  }

  @Override
  void reserve(int rows) {
    if (rows > digits.length) {
      int capacity = Math.max(rows, digits.length * 2);
      digits = Arrays.copyOf(digits, capacity);
      scales = Arrays.copyOf(scales, capacity);
    }
  }

  @Override
  public void clear() {
    large = null;
    largeBytes = 0;
    super.clear();
  }

  @Override
  Object value(int row) {
    return getNumeric(row);
  }

  @Override
  public void setValue(int row, Object boxed) {
    setNumeric(row, (Numeric) boxed);
  }

  @Override
  void copyValue(Vector source, int sourceRow, int row) {
    NumericVector from = (NumericVector) source;
    if (from.scales[sourceRow] == LARGE) {
      setLarge(row, from.large(sourceRow));
    } else {
      digits[row] = from.digits[sourceRow];
      scales[row] = from.scales[sourceRow];
    }
  }

  @Override
  boolean copyValues(Vector source, int @Nullable [] rows, int from, int to, int at) {
    NumericVector given = (NumericVector) source;
    if (given.large != null) {
      return false;
    }
    for (int i = from; i < to; i++) {
      int row = rows == null ? i : rows[i];
      digits[at + i - from] = given.digits[row];
      scales[at + i - from] = given.scales[row];
    }
    return true;
  }

  @Override
  public long memoryBytes() {
    return digits.length * 9L + (large == null ? 0 : large.length * 64L + largeBytes) + nullBytes();
  }
}
