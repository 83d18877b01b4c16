package io.massifdb.sqlengine.state.audit;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One line of the audit log: a flat JSON object. Immutable. Callers keep secrets out of it.
public final class AuditEvent {
  static final int VALUE_CHARS_MAX = 4096;
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  /// The value of the field `event`, in lower case.
  public enum Kind {
    LOGIN,
    LOGIN_FAILED,
    DENIED,
    ROLE,
    PRIVILEGE,
    DDL,
    TRANSACTION,
    ADMIN
  }

  private final String fields;

  private AuditEvent(String fields) {
    this.fields = fields;
  }

  public static AuditEvent of(Kind kind) {
    return new AuditEvent("").with("event", kind.name().toLowerCase(Locale.ROOT));
  }

  /// Adds a field, unless its value is null. A long value is cut and ends in "...".
  public AuditEvent with(String name, @Nullable String value) {
    if (value == null) {
      return this;
    }
    String kept =
        value.length() <= VALUE_CHARS_MAX ? value : value.substring(0, VALUE_CHARS_MAX) + "...";
    return new AuditEvent(fields + "," + quote(name) + ":" + quote(kept));
  }

  public AuditEvent with(String name, long value) {
    return new AuditEvent(fields + "," + quote(name) + ":" + value);
  }

  String line(long wallMillis) {
    return "{\"time\":\"" + TIME.format(Instant.ofEpochMilli(wallMillis)) + "\"" + fields + "}\n";
  }

  /// Quotes text as a JSON string, escaping line breaks and terminal control characters.
  public static String quote(String text) {
    StringBuilder json = new StringBuilder("\"");
    text.codePoints().forEach(point -> append(point, json));
    return json.append('"').toString();
  }

  private static void append(int point, StringBuilder json) {
    switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR -> {
        for (char unit : Character.toChars(point)) {
          json.append("\\u%04x".formatted((int) unit));
        }
      }
      // Truncation can leave half a surrogate pair, which strict JSON parsers refuse.
      case Character.SURROGATE -> json.append('?');
      default -> json.append(point == '"' || point == '\\' ? "\\" : "").appendCodePoint(point);
    }
  }
}
