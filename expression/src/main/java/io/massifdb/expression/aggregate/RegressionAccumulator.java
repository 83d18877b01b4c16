package io.massifdb.expression.aggregate;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The statistics of pairs (y, x): covar_pop, corr, regr_slope and their kin. Means and sums of
/// products around them are carried along (Youngs and Cramer), as PostgreSQL does it; pairs with a
/// NULL do not count.
final class RegressionAccumulator extends BoxedAccumulator<RegressionAccumulator.Sums> {
  static final List<SqlType> STATE =
      List.of(
          SqlType.INT8,
          SqlType.FLOAT8,
          SqlType.FLOAT8,
          SqlType.FLOAT8,
          SqlType.FLOAT8,
          SqlType.FLOAT8);

  enum Kind {
    REGR_COUNT,
    REGR_SXX,
    REGR_SYY,
    REGR_SXY,
    REGR_AVGX,
    REGR_AVGY,
    REGR_R2,
    REGR_SLOPE,
    REGR_INTERCEPT,
    COVAR_POP,
    COVAR_SAMP,
    CORR
  }

  /// Number, sums, and sums of products around the means.
  static final class Sums {
    private long count;
    private double x;
    private double xx;
    private double y;
    private double yy;
    private double xy;

    private void add(double newY, double newX) {
      count++;
      x += newX;
      y += newY;
      if (count > 1) {
        double distanceX = newX * count - x;
        double distanceY = newY * count - y;
        double scale = 1.0 / ((double) count * (count - 1));
        xx += distanceX * distanceX * scale;
        yy += distanceY * distanceY * scale;
        xy += distanceX * distanceY * scale;
      } else {
        xx = Double.isFinite(newX) ? 0 : Double.NaN;
        yy = Double.isFinite(newY) ? 0 : Double.NaN;
        xy = xx + yy;
      }
    }

    private void merge(Sums other) {
      if (count > 0 && other.count > 0) {
        double n = (double) count + other.count;
        double dx = x / count - other.x / other.count;
        double dy = y / count - other.y / other.count;
        double weight = (double) count * other.count / n;
        xx += dx * dx * weight;
        yy += dy * dy * weight;
        xy += dx * dy * weight;
      }
      count += other.count;
      x += other.x;
      y += other.y;
      xx += other.xx;
      yy += other.yy;
      xy += other.xy;
    }
  }

  private final Kind kind;

  RegressionAccumulator(Kind kind) {
    this.kind = kind;
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    if (arguments[0] instanceof Double y && arguments[1] instanceof Double x) {
      getOrMake(group, Sums::new).add(y, x);
    }
  }

  @Override
  public SqlType stateType() {
    return SqlType.RECORD;
  }

  @Override
  public @Nullable Object state(int group) {
    Sums s = get(group);
    return s == null ? null : new RecordValue(STATE, List.of(s.count, s.x, s.xx, s.y, s.yy, s.xy));
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof RecordValue row && row.values().getFirst() instanceof Long count) {
      Sums other = new Sums();
      other.count = count;
      other.x = number(row, 1);
      other.xx = number(row, 2);
      other.y = number(row, 3);
      other.yy = number(row, 4);
      other.xy = number(row, 5);
      getOrMake(group, Sums::new).merge(other);
    }
  }

  private static double number(RecordValue row, int index) {
    return row.values().get(index) instanceof Double value ? value : 0;
  }

  @Override
  public @Nullable Object result(int group) {
    Sums s = get(group);
    if (kind == Kind.REGR_COUNT) {
      return s == null ? 0L : (Object) s.count;
    }
    if (s == null || s.count == 0) {
      return null;
    }
    return switch (kind) {
      case REGR_COUNT -> s.count;
      case REGR_SXX -> s.xx;
      case REGR_SYY -> s.yy;
      case REGR_SXY -> s.xy;
      case REGR_AVGX -> s.x / s.count;
      case REGR_AVGY -> s.y / s.count;
      case COVAR_POP -> s.xy / s.count;
      case COVAR_SAMP -> s.count < 2 ? null : (Double) (s.xy / (s.count - 1));
      case CORR -> s.xx == 0 || s.yy == 0 ? null : (Double) (s.xy / Math.sqrt(s.xx * s.yy));
      case REGR_R2 ->
          s.xx == 0 ? null : s.yy == 0 ? (Double) 1.0 : (Double) (s.xy * s.xy / (s.xx * s.yy));
      case REGR_SLOPE -> s.xx == 0 ? null : (Double) (s.xy / s.xx);
      case REGR_INTERCEPT -> s.xx == 0 ? null : (Double) ((s.y - s.x * s.xy / s.xx) / s.count);
    };
  }
}
