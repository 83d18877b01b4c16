package io.massifdb.expression.function.system;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.call.NamedValue;
import io.massifdb.expression.function.FunctionRegistry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions by which a dump of PostgreSQL 18 brings the planner's statistics. They hand their
/// arguments to the catalog as [NamedValue]s.
public final class StatisticsImportFunctions {
  private static final List<String> POSITIONAL =
      List.of("schemaname", "relname", "attname", "inherited");

  private StatisticsImportFunctions() {}

  public static void register(FunctionRegistry registry) {
    register(registry, "pg_restore_relation_stats", "(variadic any) bool");
    register(registry, "pg_restore_attribute_stats", "(variadic any) bool");
    register(registry, "pg_clear_relation_stats", "(text,text) void");
    register(registry, "pg_clear_attribute_stats", "(text,text,text,bool) void");
  }

  private static void register(FunctionRegistry registry, String name, String signature) {
    boolean inPairs = signature.contains("variadic");
    registry
        .lax(
            name + signature,
            (a, site) ->
                site.context().catalog().call(name, inPairs ? pairs(a, site) : positional(a, site)))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY)
        .newerThan15()
        .added();
  }

  private static List<@Nullable Object> positional(@Nullable Object[] arguments, CallSite site) {
    List<@Nullable Object> named = new ArrayList<>();
    for (int i = 0; i < arguments.length; i++) {
      named.add(new NamedValue(POSITIONAL.get(i), site.arguments().get(i), arguments[i]));
    }
    return named;
  }

  private static List<@Nullable Object> pairs(@Nullable Object[] arguments, CallSite site) {
    if (arguments.length % 2 != 0) {
      throw invalidParameter("variadic arguments must be name/value pairs")
          .withHint("Provide an even number of variadic arguments that can be divided into pairs.");
    }
    List<@Nullable Object> named = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (!(arguments[i] instanceof String name)) {
        throw invalidParameter(
            "name at variadic position "
                + (i + 1)
                + (arguments[i] == null ? " is null" : " is not of type text"));
      }
      named.add(new NamedValue(name, site.arguments().get(i + 1), arguments[i + 1]));
    }
    return named;
  }
}
