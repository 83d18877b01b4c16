package io.massifdb.expression.value;

import io.massifdb.kvapi.admission.Work;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// A value of PostgreSQL's numeric: a decimal with its display scale (never negative), or NaN, or
/// one of the infinities. NaN is equal to itself and above everything. Equality and order ignore
/// the scale, so that 1.0 and 1.00 are the same key. Arithmetic is in [NumericArithmetic].
public final class Numeric implements Comparable<Numeric> {
  private enum Kind {
    NEGATIVE_INFINITY,
    FINITE,
    INFINITY,
    NAN
  }

  public static final Numeric NAN = new Numeric(Kind.NAN, BigDecimal.ZERO);
  public static final Numeric INFINITY = new Numeric(Kind.INFINITY, BigDecimal.ZERO);
  public static final Numeric NEGATIVE_INFINITY =
      new Numeric(Kind.NEGATIVE_INFINITY, BigDecimal.ZERO);
  public static final Numeric ZERO = new Numeric(Kind.FINITE, BigDecimal.ZERO);
  public static final Numeric ONE = new Numeric(Kind.FINITE, BigDecimal.ONE);

  /// The scale that marks a number held only in [#value].
  private static final int LARGE = -1;

  /// A number of this many digits fits into a long.
  private static final int COMPACT_DIGITS = 18;

  /// The size of a [BigDecimal] without its digits.
  private static final int DECIMAL_BYTES = 64;

  private static final int LONG_DIGITS = 1000;

  private final Kind kind;
  private final int scale;
  private final long unscaled;

  /// Created lazily for a compact number. Racing threads create equal values.
  private @Nullable BigDecimal value;

  private Numeric(Kind kind, BigDecimal value) {
    boolean compact = kind == Kind.FINITE && value.precision() <= COMPACT_DIGITS;
    pauseIfLong(value);
    this.kind = kind;
    this.scale = compact ? value.scale() : LARGE;
    this.unscaled = compact ? value.unscaledValue().longValue() : 0;
    this.value = value;
  }

  private Numeric(long unscaled, int scale) {
    this.kind = Kind.FINITE;
    this.scale = scale;
    this.unscaled = unscaled;
  }

  public static Numeric of(BigDecimal value) {
    return new Numeric(Kind.FINITE, value.scale() < 0 ? value.setScale(0) : value);
  }

  public static Numeric of(long value) {
    return new Numeric(value, 0);
  }

  /// The number `unscaled / 10^scale`; the scale is not negative.
  public static Numeric of(long unscaled, int scale) {
    return new Numeric(unscaled, scale);
  }

  /// Whether [#unscaled] and [#scale] are the whole number: most are, and need no [BigDecimal].
  public boolean isCompact() {
    return scale != LARGE;
  }

  /// About how many bytes the digits take outside of this object.
  public int digitBytes() {
    return isCompact() ? 0 : DECIMAL_BYTES + decimal().precision() / 2;
  }

  /// The digits of a compact number.
  public long unscaled() {
    return unscaled;
  }

  public static Numeric of(BigInteger value) {
    return new Numeric(Kind.FINITE, new BigDecimal(value));
  }

  /// Conversion from float8: 15 significant digits, as PostgreSQL.
  public static Numeric of(double value) {
    return of(value, 15);
  }

  public static Numeric of(double value, int digits) {
    if (Double.isNaN(value)) {
      return NAN;
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? INFINITY : NEGATIVE_INFINITY;
    }
    BigDecimal exact = new BigDecimal(value);
    BigDecimal rounded =
        exact.round(new java.math.MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    return of(rounded);
  }

  /// The decimal value.
  ///
  /// @throws AssertionError for NaN and infinities; ask [#isFinite] first
  public BigDecimal value() {
    if (kind != Kind.FINITE) {
      throw new AssertionError("no decimal value: " + kind);
    }
    return decimal();
  }

  private BigDecimal decimal() {
    BigDecimal made = value;
    if (made == null) {
      made = BigDecimal.valueOf(unscaled, scale);
      value = made;
    }
    pauseIfLong(made);
    return made;
  }

  /// One operation on a long number takes milliseconds, so each is a chance to cancel.
  private static void pauseIfLong(BigDecimal number) {
    if (number.precision() > LONG_DIGITS) {
      Work.checkpoint();
    }
  }

  public boolean isFinite() {
    return kind == Kind.FINITE;
  }

  public boolean isNaN() {
    return kind == Kind.NAN;
  }

  public boolean isInfinite() {
    return kind == Kind.INFINITY || kind == Kind.NEGATIVE_INFINITY;
  }

  /// -1, 0 or 1; 0 for NaN.
  public int signum() {
    return switch (kind) {
      case NEGATIVE_INFINITY -> -1;
      case INFINITY -> 1;
      case NAN -> 0;
      case FINITE -> isCompact() ? Long.signum(unscaled) : decimal().signum();
    };
  }

  /// Digits behind the decimal point; 0 for NaN and infinities.
  public int scale() {
    return isCompact() ? scale : kind == Kind.FINITE ? decimal().scale() : 0;
  }

  public double doubleValue() {
    return switch (kind) {
      case NEGATIVE_INFINITY -> Double.NEGATIVE_INFINITY;
      case INFINITY -> Double.POSITIVE_INFINITY;
      case NAN -> Double.NaN;
      case FINITE -> decimal().doubleValue();
    };
  }

  @Override
  public int compareTo(Numeric other) {
    if (scale == other.scale && isCompact()) {
      return Long.compare(unscaled, other.unscaled);
    }
    if (isCompact() && other.isCompact()) {
      Integer order = CompactDecimals.compare(unscaled, scale, other.unscaled, other.scale);
      if (order != null) {
        return order;
      }
    }
    int byKind = kind.compareTo(other.kind);
    return byKind != 0 ? byKind : decimal().compareTo(other.decimal());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Numeric numeric && compareTo(numeric) == 0;
  }

  @Override
  public int hashCode() {
    return kind == Kind.FINITE ? decimal().stripTrailingZeros().hashCode() : kind.name().hashCode();
  }

  @Override
  public String toString() {
    return switch (kind) {
      case NEGATIVE_INFINITY -> "-Infinity";
      case INFINITY -> "Infinity";
      case NAN -> "NaN";
      case FINITE -> decimal().toPlainString();
    };
  }
}
