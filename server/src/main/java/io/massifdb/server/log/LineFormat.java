package io.massifdb.server.log;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.sqlengine.statement.telemetry.Quoted;
import java.math.BigDecimal;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// How an entry is written. Whatever its arguments hold, they cannot begin another line.
public enum LineFormat {
  /// `2026-11-01T12:00:00.000Z WARN Peer message`; a stack trace follows, indented.
  TEXT,
  /// One object a line.
  JSON;

  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  public static LineFormat parse(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "text" -> TEXT;
      case "json" -> JSON;
      default -> throw new IllegalArgumentException("'" + text + "' is neither text nor json");
    };
  }

  /// Includes the line terminator.
  public String write(LogEntry entry) {
    return this == JSON ? json(entry) : text(entry, LineFormat::title);
  }

  /// @param title says what an exception is
  static String text(LogEntry entry, Function<Throwable, String> title) {
    String logger = entry.logger();
    TraceParent span = entry.span();
    Throwable thrown = entry.thrown();
    return TIME.format(entry.time())
        + " "
        + entry.level()
        + " "
        + logger.substring(logger.lastIndexOf('.') + 1)
        + " "
        + Quoted.oneLine(entry.message())
        + (span == null ? "" : " trace_id=" + span.traceId())
        + "\n"
        + (thrown == null ? "" : StackTraces.of(thrown, title));
  }

  /// Netty dumps what a client has sent to a TLS port without TLS, which may be its password.
  private static String title(Throwable thrown) {
    return thrown.toString().replaceFirst("(?s)(not an SSL/TLS record).*", "$1");
  }

  private static String json(LogEntry entry) {
    StringJoiner object = new StringJoiner(",", "{", "}\n");
    add(object, "time", TIME.format(entry.time()));
    add(object, "level", entry.level());
    add(object, "logger", entry.logger());
    add(object, "message", entry.message());
    StringJoiner fields = new StringJoiner(",", "{", "}").setEmptyValue("");
    entry.fields().forEach((name, value) -> add(fields, name, value));
    if (fields.length() > 0) {
      object.add("\"fields\":" + fields);
    }
    TraceParent span = entry.span();
    if (span != null) {
      add(object, "trace_id", span.traceId());
      add(object, "span_id", span.spanId());
    }
    Throwable thrown = entry.thrown();
    if (thrown != null) {
      add(object, "exception", StackTraces.of(thrown, LineFormat::title).strip());
    }
    return object.toString();
  }

  private static void add(StringJoiner object, String name, @Nullable Object value) {
    Object json =
        switch (value) {
          case null -> "null";
          case Integer _, Long _, BigDecimal _, Boolean _, Quoted _ -> value;
          case NodeId node -> node.value();
          case RangeId range -> range.value();
          default -> new Quoted(value.toString());
        };
    object.add(new Quoted(name) + ":" + json);
  }
}
