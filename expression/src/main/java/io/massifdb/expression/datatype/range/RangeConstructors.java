package io.massifdb.expression.datatype.range;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions that have the name of a range or multirange type and make a value of it.
public final class RangeConstructors {
  /// The constructor of a user's type. Its first argument is a NULL of that type; the binder has
  /// converted the others.
  public static final String OF_USER = "range?constructor";

  private RangeConstructors() {}

  static void register(FunctionRegistry registry) {
    for (TypeKind kind : TypeKind.values()) {
      if (DataTypes.of(kind) instanceof RangeType type) {
        register(registry, kind.catalogName(), type);
      }
    }
    Function.Scalar ofUser =
        (a, site) -> {
          RangeType type = RangeType.required(site.result());
          @Nullable Object[] given = Arrays.copyOfRange(a, 1, a.length);
          return type.isMultirange() ? multirange(given, type) : range(given, type);
        };
    registry.lax(OF_USER + "(anyelement) anyelement", ofUser);
    registry.lax(OF_USER + "(anyelement,variadic any) anyelement", ofUser);
  }

  private static void register(FunctionRegistry registry, String name, RangeType type) {
    if (type.isMultirange()) {
      registry.strict(name + "() " + name, (_, _) -> type.datum(Range.EMPTY));
      registry.lax(
          name + "(variadic " + type.name(false) + ") " + name, (a, _) -> multirange(a, type));
    } else {
      String subtype = type.subtype().kind().catalogName();
      registry.lax(
          name + "(" + subtype + "," + subtype + ",text=) " + name, (a, _) -> range(a, type));
    }
  }

  private static byte[] range(@Nullable Object[] a, RangeType type) {
    if (a.length > 2 && a[2] == null) {
      throw new SqlException(
          SqlState.DATA_EXCEPTION, "range constructor flags argument must not be null");
    }
    String flags = a.length > 2 ? Arguments.text(a, 2) : "[)";
    if (!List.of("[]", "[)", "(]", "()").contains(flags)) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "invalid range bound flags",
          null,
          "Valid values are \"[]\", \"[)\", \"(]\", and \"()\".");
    }
    return type.datum(
        type.checked(
            type.bound(a[0], flags.charAt(0) == '[', true),
            type.bound(a[1], flags.charAt(1) == ']', false)));
  }

  private static @Nullable Object multirange(@Nullable Object[] a, RangeType type) {
    if (a.length == 1 && a[0] == null) {
      return null;
    }
    List<Range> ranges = new ArrayList<>();
    for (@Nullable Object range :
        a.length == 1 && a[0] instanceof ArrayValue array ? array.values() : Arrays.asList(a)) {
      if (range == null) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "multirange values cannot contain null members");
      }
      ranges.addAll(type.ranges(range));
    }
    return type.datum(RangeSets.of(ranges));
  }
}
