package io.massifdb.expression.function.system;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.truth;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.ConnectionEnds;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Functions about the session: who, where, which version, settings, sequences.
public final class SessionFunctions {
  private SessionFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerNames(registry);
    registerEnd(registry, "client", ConnectionEnds::clientAddress, ConnectionEnds::clientPort);
    registerEnd(registry, "server", ConnectionEnds::serverAddress, ConnectionEnds::serverPort);
    registerSettings(registry);
    registerTransactions(registry);
    registerSequences(registry);
    registry
        .lax("pg_typeof(any) regtype", (_, site) -> (long) site.arguments().getFirst().catalogOid())
        .with(Flag.STABLE);
    registry
        .lax("pg_column_size(any) int4", (a, site) -> size(a[0], site.arguments().getFirst()))
        .with(Flag.STABLE);
  }

  private static @Nullable Object size(@Nullable Object value, SqlType type) {
    return value == null ? null : (Object) (long) BinaryFormat.encode(value, type).length;
  }

  private static void registerNames(FunctionRegistry registry) {
    registry
        .strict("version() text", (_, site) -> site.context().version())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    for (String name : List.of("current_user", "current_role", "user")) {
      registry
          .strict(name + "() name", (_, site) -> site.context().currentUser())
          .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    }
    registry
        .strict("session_user() name", (_, site) -> site.context().sessionUser())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict("system_user() text", (_, site) -> site.context().systemUser())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .newerThan15();
    for (String name : List.of("current_database", "current_catalog")) {
      registry
          .strict(name + "() name", (_, site) -> site.context().currentDatabase())
          .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    }
    registry
        .strict(
            "current_schema() name",
            (_, site) -> {
              List<String> path = site.context().searchPath(false);
              return path.isEmpty() ? null : path.getFirst();
            })
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "current_schemas(bool) name[]",
            (a, site) -> ArrayValue.of(SqlType.NAME, site.context().searchPath(truth(a, 0))))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static void registerEnd(
      FunctionRegistry registry,
      String end,
      Function<ConnectionEnds, String> address,
      ToLongFunction<ConnectionEnds> port) {
    registry
        .strict(
            "inet_" + end + "_addr() inet",
            (_, site) -> {
              ConnectionEnds ends = site.context().connectionEnds();
              return ends == null
                  ? null
                  : TextParser.parse(address.apply(ends), site.result(), site.context());
            })
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "inet_" + end + "_port() int4",
            (_, site) -> {
              ConnectionEnds ends = site.context().connectionEnds();
              return ends == null ? null : (Object) port.applyAsLong(ends);
            })
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static void registerSettings(FunctionRegistry registry) {
    registry
        .strict(
            "current_setting(text,bool=) text",
            (a, site) -> {
              String value = site.context().setting(text(a, 0));
              if (value == null && !(a.length > 1 && truth(a, 1))) {
                throw new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "unrecognized configuration parameter \"" + text(a, 0) + "\"");
              }
              return value;
            })
        .with(Flag.STABLE, Flag.OBSERVES, Flag.GATEWAY_ONLY);
    registry
        .lax(
            "set_config(text,text,bool) text",
            (a, site) -> {
              if (a[0] == null) {
                throw new SqlException(
                    SqlState.NULL_VALUE_NOT_ALLOWED, "SET requires parameter name");
              }
              boolean local = a[2] != null && truth(a, 2);
              return site.context()
                  .changeSetting(text(a, 0), a[1] == null ? null : text(a, 1), local);
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static void registerTransactions(FunctionRegistry registry) {
    registry
        .strict("pg_backend_pid() int4", (_, site) -> (long) site.context().backendPid())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict("current_query() text", (_, site) -> site.context().currentQuery())
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
    registry
        .strict("pg_trigger_depth() int4", (_, site) -> (long) site.context().triggerDepth())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "pg_cancel_backend(int4) bool",
            (a, site) -> site.context().backends().cancel(Arguments.small(a, 0)))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "pg_terminate_backend(int4,int8=) bool",
            (a, site) ->
                site.context()
                    .backends()
                    .terminate(Arguments.small(a, 0), a.length > 1 ? Arguments.integer(a, 1) : 0))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "pg_blocking_pids(int4) int4[]",
            (a, site) ->
                ArrayValue.of(
                    SqlType.INT4,
                    site.context().backends().blockersOf(Arguments.small(a, 0)).stream()
                        .map(Integer::longValue)
                        .toList()))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "pg_isolation_test_session_is_blocked(int4,int4[]) bool",
            (a, site) ->
                a[1] instanceof ArrayValue pids
                    && site.context().backends().blockersOf(Arguments.small(a, 0)).stream()
                        .anyMatch(pid -> pids.values().contains(pid.longValue())))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registerSleep(registry, "pg_sleep(float8)", (seconds, _) -> (Double) seconds);
    registerSleep(registry, "pg_sleep_for(interval)", (time, _) -> seconds((Interval) time));
    registerSleep(
        registry,
        "pg_sleep_until(timestamptz)",
        (end, context) -> (Long) end / 1e6 - context.clockMicros() / 1e6);
    registry
        .strict(
            "massif_transaction_status(text) text",
            (a, site) -> site.context().transactionStatus(text(a, 0)))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict("massif_cluster_time() timestamptz", (_, site) -> site.context().clusterMicros())
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict("pg_export_snapshot() text", (_, site) -> site.context().exportSnapshot())
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    TransactionIdFunctions.register(registry);
  }

  private static void registerSleep(
      FunctionRegistry registry,
      String call,
      ToDoubleBiFunction<Object, EvaluationContext> seconds) {
    registry
        .strict(
            call + " void",
            (a, site) -> {
              site.context().sleep(seconds.applyAsDouble(requireNonNull(a[0]), site.context()));
              return "";
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static double seconds(Interval time) {
    return (time.months() * 30.0 + time.days()) * 86_400 + time.micros() / 1e6;
  }

  private static void registerSequences(FunctionRegistry registry) {
    registry
        .strict(
            "nextval(regclass) int8",
            (a, site) -> site.context().sequences().next(integer(a, 0), site.rows()))
        .with(Flag.VOLATILE, Flag.DRAWS, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "currval(regclass) int8",
            (a, site) -> site.context().sequences().current(integer(a, 0)))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict("lastval() int8", (_, site) -> site.context().sequences().last())
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "setval(regclass,int8) int8",
            (a, site) -> site.context().sequences().set(integer(a, 0), integer(a, 1), true))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "setval(regclass,int8,bool) int8",
            (a, site) -> site.context().sequences().set(integer(a, 0), integer(a, 1), truth(a, 2)))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }
}
