package io.massifdb.sqlengine.statement.telemetry;

/// A user's text as an argument of a logger. It prints as a JSON string, so under any binding it
/// can neither begin a line, nor pass for another field, nor control a terminal.
public record Quoted(String text) {
  @Override
  public String toString() {
    return '"' + oneLine(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }

  /// Escapes what is invisible or breaks a line.
  public static String oneLine(String text) {
    StringBuilder line = new StringBuilder(text.length());
    text.codePoints().forEach(point -> append(point, line));
    return line.toString();
  }

  private static void append(int point, StringBuilder line) {
    switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR -> {
        for (char unit : Character.toChars(point)) {
          line.append(escape(unit));
        }
      }
      // Truncation can leave half a surrogate pair, which strict JSON parsers refuse.
      case Character.SURROGATE -> line.append('?');
      default -> line.appendCodePoint(point);
    }
  }

  private static String escape(char unit) {
    return switch (unit) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u%04x".formatted((int) unit);
    };
  }
}
