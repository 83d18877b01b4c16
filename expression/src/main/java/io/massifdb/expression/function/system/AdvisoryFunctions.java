package io.massifdb.expression.function.system;

import static io.massifdb.expression.function.Arguments.integer;

import io.massifdb.expression.call.AdvisoryLocks;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import org.jspecify.annotations.Nullable;

/// The advisory lock functions, such as `pg_advisory_lock`.
public final class AdvisoryFunctions {
  private AdvisoryFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (boolean session : new boolean[] {true, false}) {
      for (boolean shared : new boolean[] {true, false}) {
        String name = "advisory" + (session ? "" : "_xact") + "_lock" + (shared ? "_shared" : "");
        Function.Scalar waiting =
            (a, site) -> {
              site.context().advisoryLocks().lock(name(a), shared, session, true);
              return "";
            };
        Function.Scalar trying =
            (a, site) -> site.context().advisoryLocks().lock(name(a), shared, session, false);
        add(registry, "pg_" + name, "void", waiting);
        add(registry, "pg_try_" + name, "bool", trying);
      }
    }
    add(registry, "pg_advisory_unlock", "bool", unlock(false));
    add(registry, "pg_advisory_unlock_shared", "bool", unlock(true));
    registry
        .strict(
            "pg_advisory_unlock_all() void",
            (_, site) -> {
              site.context().advisoryLocks().unlockAll();
              return "";
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static AdvisoryLocks.Name name(@Nullable Object[] arguments) {
    return arguments.length == 1
        ? new AdvisoryLocks.Name(false, integer(arguments, 0))
        : new AdvisoryLocks.Name(
            true, integer(arguments, 0) << 32 | (integer(arguments, 1) & 0xffff_ffffL));
  }

  private static void add(
      FunctionRegistry registry, String name, String result, Function.Scalar body) {
    registry.strict(name + "(int8) " + result, body).with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry.strict(name + "(int4,int4) " + result, body).with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static Function.Scalar unlock(boolean shared) {
    return (a, site) -> site.context().advisoryLocks().unlock(name(a), shared);
  }
}
