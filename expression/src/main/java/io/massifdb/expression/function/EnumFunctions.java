package io.massifdb.expression.function;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// `enum_first`, `enum_last` and `enum_range`. They use only the type of their argument, except
/// that `enum_range` with two bounds uses their values.
public final class EnumFunctions {
  private EnumFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.lax("enum_first(anyenum) anyenum", (_, site) -> value(site, List::getFirst));
    registry.lax("enum_last(anyenum) anyenum", (_, site) -> value(site, List::getLast));
    registry.lax("enum_range(anyenum) anyarray", (_, site) -> range(site, null, null));
    registry.lax("enum_range(anyenum,anyenum) anyarray", (a, site) -> range(site, a[0], a[1]));
  }

  private static long value(CallSite site, Function<List<EnumType.Label>, EnumType.Label> choice) {
    EnumType type = type(site);
    return type.use(choice.apply(type.labels()));
  }

  private static EnumType type(CallSite site) {
    EnumType type = site.arguments().getFirst().labels();
    if (type == null || type.labels().isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "enum " + site.arguments().getFirst() + " contains no values");
    }
    return type;
  }

  private static ArrayValue range(CallSite site, @Nullable Object from, @Nullable Object to) {
    List<Object> places = new ArrayList<>();
    EnumType type = type(site);
    for (EnumType.Label label : type.labels()) {
      boolean inside =
          (from == null || label.place() >= (Long) from)
              && (to == null || label.place() <= (Long) to);
      if (inside) {
        places.add(type.use(label));
      }
    }
    return ArrayValue.of(site.arguments().getFirst(), places);
  }
}
