package io.massifdb.expression.function.system;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.DdlEvent;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.kvapi.FormatFeature;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The functions by which an event trigger asks about its [DdlEvent].
final class EventTriggerFunctions {
  private EventTriggerFunctions() {}

  static void register(FunctionRegistry registry) {
    String commands = "pg_event_trigger_ddl_commands()";
    String dropped = "pg_event_trigger_dropped_objects()";
    String table = "pg_event_trigger_table_rewrite_oid()";
    String reason = "pg_event_trigger_table_rewrite_reason()";
    declare(
        registry.rows(
            commands + " record",
            (_, _) -> ask(DdlEvent::commands, commands, "an").get().iterator()));
    declare(
        registry.rows(
            dropped + " record",
            (_, _) -> ask(DdlEvent::dropped, dropped, "a sql_drop").get().iterator()));
    declare(registry.strict(table + " oid", (_, _) -> rewrite(table).tableId()));
    declare(registry.strict(reason + " int4", (_, _) -> (long) rewrite(reason).reason()));
  }

  private static void declare(FunctionRegistry.Entry function) {
    function.with(Flag.STABLE, Flag.GATEWAY_ONLY).since(FormatFeature.EVENT_TRIGGERS);
  }

  private static DdlEvent.Rewrite rewrite(String function) {
    return ask(DdlEvent::rewrite, function, "a table_rewrite");
  }

  /// @param kind the triggers that may ask, with their article
  private static <T> T ask(Function<DdlEvent, @Nullable T> question, String function, String kind) {
    T answer = DdlEvent.CURRENT.isBound() ? question.apply(DdlEvent.CURRENT.get()) : null;
    if (answer == null) {
      throw new SqlException(
          new SqlState("39P03"),
          function + " can only be called in " + kind + " event trigger function");
    }
    return answer;
  }
}
