package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The item methods of a path that make a number, a boolean or a string of one item.
final class JsonPathMethods {
  private static final SqlState NON_NUMERIC = new SqlState("22036");
  private static final int NUMERIC_DIGITS_MAX = 1000;
  private static final Pattern INTEGER =
      Pattern.compile("\\s*+[+-]?(?:[0-9_]++|0[xXoObB][\\p{XDigit}_]++)\\s*+");

  private JsonPathMethods() {}

  /// @param modifiers the precision and the scale of `.decimal()`, as far as it has them
  static Object apply(String name, List<Integer> modifiers, Object item) {
    return switch (name) {
      case "double" -> asDouble(item);
      case "abs" -> Numeric.of(numeric(item, name).value().abs());
      case "floor" -> Numeric.of(numeric(item, name).value().setScale(0, RoundingMode.FLOOR));
      case "ceiling" -> Numeric.of(numeric(item, name).value().setScale(0, RoundingMode.CEILING));
      case "integer" -> asInteger(item, name, Integer.SIZE);
      case "bigint" -> asInteger(item, name, Long.SIZE);
      case "number", "decimal" -> asDecimal(item, name, modifiers);
      case "boolean" -> asBoolean(item);
      case "string" -> asString(item);
      default -> throw new AssertionError("no method " + name);
    };
  }

  /// Checks the modifiers of `.decimal()`.
  static void requireValid(List<Integer> modifiers) {
    if (!modifiers.isEmpty()
        && (modifiers.getFirst() < 1 || modifiers.getFirst() > NUMERIC_DIGITS_MAX)) {
      throw SqlException.invalidParameter(
          "NUMERIC precision " + modifiers.getFirst() + " must be between 1 and 1000");
    }
    if (modifiers.size() > 1 && Math.abs((long) modifiers.getLast()) > NUMERIC_DIGITS_MAX) {
      throw SqlException.invalidParameter(
          "NUMERIC scale " + modifiers.getLast() + " must be between -1000 and 1000");
    }
  }

  private static Numeric numeric(Object item, String method) {
    if (item instanceof Numeric number) {
      return number;
    }
    throw inapplicable(method, "numeric");
  }

  private static Numeric asDouble(Object item) {
    String text = text(item, "double");
    double value;
    try {
      value = NumberText.parseFloating(text, TypeKind.FLOAT8);
    } catch (SqlException e) {
      throw isOfData(e) ? invalid(text, "double", "double precision") : e;
    }
    if (!Double.isFinite(value)) {
      throw notFinite("double");
    }
    return item instanceof Numeric number ? number : Numeric.of(value, 15);
  }

  /// A number is rounded, but a string must be whole.
  private static Numeric asInteger(Object item, String name, int bits) {
    String text = text(item, name);
    Numeric number =
        item instanceof Numeric it ? it : INTEGER.matcher(text).matches() ? parsed(text) : null;
    BigDecimal whole = number == null ? null : number.value().setScale(0, RoundingMode.HALF_UP);
    if (whole == null || whole.unscaledValue().bitLength() >= bits) {
      throw invalid(text, name, name);
    }
    return Numeric.of(whole);
  }

  private static Numeric asDecimal(Object item, String name, List<Integer> modifiers) {
    String text = text(item, name);
    Numeric number = item instanceof Numeric it ? it : parsed(text);
    if (number == null) {
      throw invalid(text, name, "numeric");
    }
    if (!number.isFinite()) {
      throw notFinite(name);
    }
    if (modifiers.isEmpty()) {
      return number;
    }
    int scale = modifiers.size() > 1 ? modifiers.getLast() : 0;
    BigDecimal rounded = number.value().setScale(scale, RoundingMode.HALF_UP);
    if (rounded.precision() > modifiers.getFirst()) {
      throw invalid(text, name, "numeric");
    }
    return Numeric.of(rounded.setScale(Math.max(scale, 0), RoundingMode.UNNECESSARY));
  }

  private static boolean asBoolean(Object item) {
    return switch (item) {
      case Boolean truth -> truth;
      case Numeric number -> {
        if (number.scale() > 0 || number.value().toBigInteger().bitLength() >= Integer.SIZE) {
          throw invalid(number.toString(), "boolean", "boolean");
        }
        yield number.signum() != 0;
      }
      case String text -> {
        String word = text.toLowerCase(Locale.ROOT);
        boolean truth = abbreviates(word, "true", "yes", "on", "1");
        if (truth == abbreviates(word, "false", "no", "off", "0")) {
          throw invalid(text, "boolean", "boolean");
        }
        yield truth;
      }
      default -> throw inapplicable("boolean", "boolean, string, or numeric");
    };
  }

  private static boolean abbreviates(String word, String... whole) {
    return List.of(whole).stream().anyMatch(it -> it.startsWith(word));
  }

  private static String asString(Object item) {
    return switch (item) {
      case String _, Numeric _, Boolean _, JsonDateTime _ -> item.toString();
      default -> throw inapplicable("string", "boolean, string, numeric, or datetime");
    };
  }

  private static String text(Object item, String method) {
    if (item instanceof String || item instanceof Numeric) {
      return item.toString();
    }
    throw inapplicable(method, "string or numeric");
  }

  private static @Nullable Numeric parsed(String text) {
    try {
      return NumberText.parseNumeric(text);
    } catch (SqlException e) {
      if (!isOfData(e)) {
        throw e;
      }
      return null;
    }
  }

  /// A cancellation must get through.
  private static boolean isOfData(SqlException error) {
    return error.state().code().startsWith("22");
  }

  private static SqlException inapplicable(String method, String kinds) {
    return new SqlException(
        NON_NUMERIC,
        "jsonpath item method .%s() can only be applied to a %s value".formatted(method, kinds));
  }

  private static SqlException invalid(String text, String method, String type) {
    return new SqlException(
        NON_NUMERIC,
        "argument \"%s\" of jsonpath item method .%s() is invalid for type %s"
            .formatted(text, method, type));
  }

  private static SqlException notFinite(String method) {
    return new SqlException(
        NON_NUMERIC, "NaN or Infinity is not allowed for jsonpath item method ." + method + "()");
  }
}
