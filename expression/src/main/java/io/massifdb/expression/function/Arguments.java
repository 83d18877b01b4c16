package io.massifdb.expression.function;

import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Typed access to the boxed arguments of a call.
public final class Arguments {
  private Arguments() {}

  public static Object value(@Nullable Object[] a, int index) {
    return Objects.requireNonNull(a[index]);
  }

  public static long integer(@Nullable Object[] a, int index) {
    return (Long) value(a, index);
  }

  public static int small(@Nullable Object[] a, int index) {
    return (int) integer(a, index);
  }

  public static double real(@Nullable Object[] a, int index) {
    return (Double) value(a, index);
  }

  public static String text(@Nullable Object[] a, int index) {
    return (String) value(a, index);
  }

  public static boolean truth(@Nullable Object[] a, int index) {
    return (Boolean) value(a, index);
  }

  public static Numeric numeric(@Nullable Object[] a, int index) {
    return (Numeric) value(a, index);
  }

  public static Interval interval(@Nullable Object[] a, int index) {
    return (Interval) value(a, index);
  }

  public static byte[] bytes(@Nullable Object[] a, int index) {
    return (byte[]) value(a, index);
  }

  public static ArrayValue array(@Nullable Object[] a, int index) {
    return (ArrayValue) value(a, index);
  }
}
