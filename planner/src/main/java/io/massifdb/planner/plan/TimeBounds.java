package io.massifdb.planner.plan;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import org.jspecify.annotations.Nullable;

/// Bounds for a key of dates or local time stamps that is compared with a finer type of time. They
/// leave a margin of a day, so they hold in every time zone and across each change of the clocks.
public final class TimeBounds {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  /// Far from the infinities.
  private static final long MICROS_MAX = 1L << 60;

  private TimeBounds() {}

  public static boolean converts(SqlType bound, SqlType key) {
    return switch (key.kind()) {
      case DATE -> bound.kind() == TypeKind.TIMESTAMP || bound.kind() == TypeKind.TIMESTAMPTZ;
      case TIMESTAMP -> bound.kind() == TypeKind.TIMESTAMPTZ;
      default -> false;
    };
  }

  /// Returns a key value that is above (or below) every key that can equal the bound, or null if
  /// there is none.
  static @Nullable Long beyond(long micros, SqlType key, boolean above) {
    if (micros <= -MICROS_MAX || micros >= MICROS_MAX) {
      return null;
    }
    long moved = above ? micros + MICROS_PER_DAY : micros - MICROS_PER_DAY;
    if (key.kind() != TypeKind.DATE) {
      return moved;
    }
    return above ? Math.ceilDiv(moved, MICROS_PER_DAY) : Math.floorDiv(moved, MICROS_PER_DAY);
  }
}
