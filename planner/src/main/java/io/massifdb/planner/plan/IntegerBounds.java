package io.massifdb.planner.plan;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// Bounds for an integer key that is compared with a `numeric`, as drivers send decimal parameters.
public final class IntegerBounds {
  private static final Numeric MIN = Numeric.of(Long.MIN_VALUE);
  private static final Numeric MAX = Numeric.of(Long.MAX_VALUE);

  private IntegerBounds() {}

  public static boolean converts(SqlType bound, SqlType key) {
    return bound.kind() == TypeKind.NUMERIC && key.kind().isInteger();
  }

  /// Rounds the bound up or down to an integer. Returns null if it is outside the range of
  /// `bigint`.
  static @Nullable Long beyond(Numeric bound, boolean above) {
    if (bound.compareTo(MIN) < 0 || bound.compareTo(MAX) > 0) {
      return null;
    }
    BigDecimal whole = bound.value().setScale(0, above ? RoundingMode.CEILING : RoundingMode.FLOOR);
    return whole.longValueExact();
  }
}
