package io.massifdb.expression.aggregate;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// sum of int8 and numeric, avg of all exact numbers. The partial state is the pair (sum, count).
public final class NumericSumAccumulator extends BoxedAccumulator<NumericSumAccumulator.Sum> {
  private static final List<SqlType> STATE = List.of(SqlType.NUMERIC, SqlType.INT8);

  private final boolean average;

  public NumericSumAccumulator(boolean average) {
    this.average = average;
  }

  /// Compact numbers of one scale are gathered in a long until it would overflow.
  static final class Sum {
    private Numeric large = Numeric.ZERO;
    private long small;
    private int smallScale;
    private long count;

    void add(Numeric value) {
      if (value.isCompact()) {
        add(value.unscaled(), value.scale());
      } else {
        large = NumericArithmetic.add(large, value);
        count++;
      }
    }

    /// Adds `unscaled / 10^scale`.
    void add(long unscaled, int scale) {
      long next = small + unscaled;
      if (scale != smallScale || ((small ^ next) & (unscaled ^ next)) < 0) {
        large = total();
        smallScale = scale;
        next = unscaled;
      }
      small = next;
      count++;
    }

    Numeric total() {
      return NumericArithmetic.add(large, Numeric.of(small, smallScale));
    }
  }

  private Sum sum(int group) {
    return getOrMake(group, Sum::new);
  }

  @Override
  public void add(Batch batch, Vector[] arguments, int[] groups) {
    if (arguments[0] instanceof LongVector longs) {
      for (int i = 0; i < batch.size(); i++) {
        int row = batch.row(i);
        if (!longs.isNull(row)) {
          sum(groups[i]).add(longs.getLong(row), 0);
        }
      }
    } else {
      NumericVector numbers = (NumericVector) arguments[0];
      for (int i = 0; i < batch.size(); i++) {
        int row = batch.row(i);
        if (numbers.isNull(row)) {
          continue;
        }
        if (numbers.isCompact(row)) {
          sum(groups[i]).add(numbers.unscaled(row), numbers.scale(row));
        } else {
          sum(groups[i]).add(numbers.getNumeric(row));
        }
      }
    }
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    Object value = arguments[0];
    if (value instanceof Long number) {
      sum(group).add(number, 0);
    } else if (value instanceof Numeric number) {
      sum(group).add(number);
    }
  }

  @Override
  public SqlType stateType() {
    return SqlType.RECORD;
  }

  @Override
  public @Nullable Object state(int group) {
    Sum sum = get(group);
    return sum == null ? null : new RecordValue(STATE, List.of(sum.total(), sum.count));
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof RecordValue row
        && row.values().get(0) instanceof Numeric total
        && row.values().get(1) instanceof Long count) {
      Sum sum = sum(group);
      sum.large = NumericArithmetic.add(sum.large, total);
      sum.count += count;
    }
  }

  @Override
  public @Nullable Object result(int group) {
    Sum sum = get(group);
    if (sum == null) {
      return null;
    }
    return average ? NumericArithmetic.divide(sum.total(), Numeric.of(sum.count)) : sum.total();
  }
}
