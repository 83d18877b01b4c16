package io.massifdb.expression.aggregate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.function.datetime.DateTimeFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// percentile_cont, percentile_disc and mode. The values come in the order of WITHIN GROUP, as the
/// last argument; NULLs do not count. The fraction, or an array of them, is the same in each row.
final class OrderedSetAccumulator extends BoxedAccumulator<OrderedSetAccumulator.Values> {
  enum Kind {
    CONTINUOUS,
    DISCRETE,
    MODE
  }

  static final class Values {
    private @Nullable Object fraction;
    private final List<Object> sorted = new ArrayList<>();
  }

  private final Kind kind;
  private final SqlType fraction;
  private final SqlType value;

  OrderedSetAccumulator(Kind kind, List<SqlType> arguments) {
    this.kind = kind;
    this.fraction = arguments.getFirst();
    this.value = arguments.getLast();
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    Values values = getOrMake(group, Values::new);
    values.fraction = arguments[0];
    Object next = arguments[arguments.length - 1];
    if (next != null) {
      values.sorted.add(next);
      kept(next);
    }
  }

  @Override
  public SqlType stateType() {
    return SqlType.RECORD;
  }

  @Override
  public @Nullable Object state(int group) {
    Values values = get(group);
    if (values == null) {
      return null;
    }
    List<@Nullable Object> fields = new ArrayList<>();
    fields.add(values.fraction);
    fields.add(ArrayValue.of(value, values.sorted));
    return new RecordValue(List.of(fraction, SqlType.array(value)), fields);
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof RecordValue row && row.values().get(1) instanceof ArrayValue more) {
      Values values = getOrMake(group, Values::new);
      values.fraction = row.values().getFirst();
      more.values().forEach(next -> values.sorted.add(java.util.Objects.requireNonNull(next)));
      kept(more);
    }
  }

  @Override
  public @Nullable Object result(int group) {
    Values values = get(group);
    if (values == null || values.sorted.isEmpty()) {
      return null;
    }
    if (kind == Kind.MODE) {
      return mode(values.sorted);
    }
    if (values.fraction instanceof ArrayValue fractions) {
      List<@Nullable Object> results = new ArrayList<>();
      fractions.values().forEach(each -> results.add(percentile(values.sorted, each)));
      return new ArrayValue(value, results, fractions.dimensions(), fractions.lowerBounds());
    }
    return percentile(values.sorted, values.fraction);
  }

  private @Nullable Object percentile(List<Object> sorted, @Nullable Object part) {
    if (!(part instanceof Double fractionOfRows)) {
      return null;
    }
    if (!(fractionOfRows >= 0 && fractionOfRows <= 1)) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "percentile value "
              + NumberText.formatDouble(fractionOfRows)
              + " is not between 0 and 1");
    }
    if (kind == Kind.DISCRETE) {
      int row = (int) Math.ceil(fractionOfRows * sorted.size());
      return sorted.get(Math.max(row, 1) - 1);
    }
    double place = fractionOfRows * (sorted.size() - 1);
    int below = (int) Math.floor(place);
    int above = (int) Math.ceil(place);
    return below == above
        ? sorted.get(below)
        : between(sorted.get(below), sorted.get(above), place - below);
  }

  private static Object between(Object low, Object high, double part) {
    if (low instanceof Interval from && high instanceof Interval to) {
      Interval distance = DateTimes.add(to, DateTimes.negate(from));
      return DateTimes.add(from, DateTimeFunctions.multiply(distance, part));
    }
    double from = (Double) low;
    return from + part * ((Double) high - from);
  }

  /// The most frequent value, the first of several.
  private Object mode(List<Object> sorted) {
    Object best = sorted.getFirst();
    int most = 0;
    int run = 0;
    for (int i = 0; i < sorted.size(); i++) {
      boolean same = i > 0 && Comparisons.compare(sorted.get(i - 1), sorted.get(i), value) == 0;
      run = same ? run + 1 : 1;
      if (run > most) {
        most = run;
        best = sorted.get(i);
      }
    }
    return best;
  }
}
