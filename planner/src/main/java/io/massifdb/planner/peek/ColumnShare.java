package io.massifdb.planner.peek;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.ValueKey;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The share of a table's rows whose value in an analyzed column is within a span. It only compares
/// keys, so no user function sees a value from the statistics.
public record ColumnShare(ColumnStatistics column, SqlType type, ColumnSpan span)
    implements Question {
  public static final double ONE_BOUND = 0.33;

  /// A query that names both bounds mostly wants little of a table; PostgreSQL guesses the same.
  public static final double BOTH_BOUNDS = 0.005;

  public static final int ELEMENTS = 10;

  /// A sample cannot distinguish smaller shares.
  private static final double RESOLUTION = 0x1p-14;

  /// Only this many elements of a longer array are sampled.
  private static final int SAMPLED_ELEMENTS = 64;

  @Override
  public int answer(RunValues values) {
    return Question.magnitude(Math.clamp(estimate(values::of), RESOLUTION, 0.99));
  }

  /// The expressions whose values change the estimate.
  List<Expression> inputs() {
    return switch (span) {
      case ColumnSpan.Points points -> column.isSkewed() ? points.values() : List.of();
      case ColumnSpan.Elements elements -> List.of(elements.array());
      case ColumnSpan.Range range ->
          Stream.concat(Stream.ofNullable(range.lower()), Stream.ofNullable(range.upper()))
              .toList();
      case ColumnSpan.Null _, ColumnSpan.Each _ -> List.of();
    };
  }

  double estimate(Function<Expression, @Nullable Constant> values) {
    return switch (span) {
      case ColumnSpan.Points points -> {
        double share = 0;
        for (Expression value : points.values()) {
          share += equal(values.apply(value));
        }
        yield Math.min(1, share);
      }
      case ColumnSpan.Elements elements -> Math.min(1, elements(values.apply(elements.array())));
      case ColumnSpan.Range range -> range(range, values);
      case ColumnSpan.Null _ -> column.nullFraction();
      case ColumnSpan.Each _ -> 1;
    };
  }

  private double equal(@Nullable Constant value) {
    byte[] key = key(value);
    return key == null ? column.equalUnknown() : column.equal(key);
  }

  private double elements(@Nullable Constant known) {
    if (known == null) {
      return ELEMENTS * column.equalUnknown();
    }
    if (!(known.value() instanceof ArrayValue array) || array.isEmpty()) {
      return 0;
    }
    if (!column.isSkewed()) {
      return array.size() * column.equalUnknown();
    }
    int sampled = Math.min(array.size(), SAMPLED_ELEMENTS);
    double share = 0;
    for (int i = 0; i < sampled; i++) {
      int place = (int) ((long) i * array.size() / sampled);
      share += equal(new Constant(array.values().get(place), array.element()));
    }
    return share * array.size() / sampled;
  }

  private double range(ColumnSpan.Range range, Function<Expression, @Nullable Constant> values) {
    Expression lower = range.lower();
    Expression upper = range.upper();
    byte[] from = lower == null ? null : key(values.apply(lower));
    byte[] to = upper == null ? null : key(values.apply(upper));
    if (lower != null && upper != null) {
      return from == null || to == null
          ? BOTH_BOUNDS
          : Math.max(
              0,
              column.below(to)
                  - column.below(from)
                  + (range.lowerInclusive() ? column.equal(from) : 0)
                  - (range.upperInclusive() ? 0 : column.equal(to)));
    }
    double present = 1 - column.nullFraction();
    if (lower != null) {
      return from == null ? ONE_BOUND : Math.max(0, present - column.below(from));
    }
    if (upper != null) {
      return to == null ? ONE_BOUND : column.below(to);
    }
    return present;
  }

  /// The key form of a value; null when it is not known, or not comparable in this form.
  private byte @Nullable [] key(@Nullable Constant constant) {
    if (constant == null) {
      return null;
    }
    Object value = constant.value();
    boolean comparable =
        constant.type().sameKind(type)
            || (constant.type().kind().isInteger() && type.kind().isInteger())
            || (constant.type().kind().isText() && type.kind().isText());
    return value == null || !comparable || !fits(value) ? null : ValueKey.of(value, type);
  }

  private boolean fits(Object value) {
    if (!(value instanceof Long number)) {
      return true;
    }
    return switch (type.kind()) {
      case INT2 -> number == (short) number.longValue();
      case INT4 -> number == (int) number.longValue();
      default -> true;
    };
  }

  /// Statistics are large and never change, so their identity is enough.
  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean equals(@Nullable Object other) {
    return other instanceof ColumnShare share
        && column == share.column
        && type.equals(share.type)
        && span.equals(share.span);
  }

  @Override
  public int hashCode() {
    return Objects.hash(column.distinct(), span);
  }
}
