package io.massifdb.expression.function.system;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_notify`, `pg_listening_channels` and `pg_notification_queue_usage`.
public final class NotificationFunctions {
  private NotificationFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry
        .lax(
            "pg_notify(text,text) void",
            (arguments, site) -> {
              site.context().notifications().send(text(arguments[0]), text(arguments[1]));
              return "";
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .lax(
            "pg_notification_queue_usage() float8",
            (_, site) -> site.context().notifications().queueUsage())
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .rows(
            "pg_listening_channels() text",
            (_, site) -> {
              List<@Nullable Object> channels =
                  new ArrayList<>(site.context().notifications().listening());
              return channels.iterator();
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : value.toString();
  }
}
