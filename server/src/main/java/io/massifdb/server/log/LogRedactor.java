package io.massifdb.server.log;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.sqlengine.statement.telemetry.QueryId;
import io.massifdb.sqlengine.statement.telemetry.SqlStateCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes an entry without user data. It keeps only what is known to be free of it, so a new call
/// of a logger cannot leak: templates from our source code, numbers and ids, and the classes and
/// frames of exceptions.
final class LogRedactor {
  private static final String HIDDEN = "?";

  /// These loggers mention only nodes, addresses, options and system ranges.
  private static final List<String> WITHOUT_USER_DATA =
      List.of(
          "io.massifdb.cluster.allocator.",
          "io.massifdb.cluster.health.",
          "io.massifdb.cluster.membership.",
          "io.massifdb.cluster.rpc.",
          "io.massifdb.cluster.version.",
          "io.massifdb.rangestore.loop.StallDetector",
          "io.massifdb.server.command.StartCommand",
          "io.massifdb.server.memory.",
          "io.massifdb.txnlayer.oracle.");

  private LogRedactor() {}

  static String line(LogEntry entry) {
    boolean known = LogLevels.isOwn(entry.logger()) && isLiteral(entry.template());
    boolean harmless = WITHOUT_USER_DATA.stream().anyMatch(entry.logger()::startsWith);
    List<@Nullable Object> arguments = new ArrayList<>();
    for (Object argument : entry.arguments()) {
      arguments.add(harmless || isHarmless(argument) ? argument : HIDDEN);
    }
    return LineFormat.text(
        new LogEntry(
            entry.time(),
            entry.level(),
            entry.logger(),
            known ? entry.template() : HIDDEN,
            arguments,
            entry.thrown(),
            null),
        thrown -> thrown.getClass().getName());
  }

  /// Only a literal is the interned instance; a string built at run time is not.
  @SuppressWarnings("ReferenceEquality")
  private static boolean isLiteral(String text) {
    return String.valueOf(text.toCharArray()).intern() == text;
  }

  private static boolean isHarmless(@Nullable Object argument) {
    return switch (argument) {
      case null -> true;
      case Number _, Boolean _, Enum<?> _, Duration _, NodeId _, RangeId _, SqlStateCode _ -> true;
      case QueryId _ -> true;
      default -> false;
    };
  }
}
