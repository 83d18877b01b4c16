package io.massifdb.shell.input;

import org.jspecify.annotations.Nullable;

/// `:name`, `:'name'` (as a literal), `:"name"` (as an identifier) or ` :{?name}` (whether it is
/// set).
///
/// @param end the position behind it
public record VariableReference(String replacement, int end) {
  /// Null when the variable is not set: the text then stays as it is.
  public static @Nullable VariableReference at(String line, int colon, Variables variables) {
    int start = colon + 1;
    if (start >= line.length()) {
      return null;
    }
    int closing = line.startsWith("{?", start) ? line.indexOf('}', start) : -1;
    if (closing >= 0) {
      boolean set = variables.get(line.substring(start + 2, closing)) != null;
      return new VariableReference(set ? "TRUE" : "FALSE", closing + 1);
    }
    char quote = line.charAt(start);
    boolean quoted = quote == '\'' || quote == '"';
    if (quoted) {
      start++;
    }
    int end = start;
    while (end < line.length() && SqlLexer.isWord(line.charAt(end))) {
      end++;
    }
    if (end == start || (quoted && (end >= line.length() || line.charAt(end) != quote))) {
      return null;
    }
    String value = variables.get(line.substring(start, end));
    if (value == null) {
      return null;
    }
    return quoted
        ? new VariableReference(
            quote + value.replace(String.valueOf(quote), String.valueOf(quote).repeat(2)) + quote,
            end + 1)
        : new VariableReference(value, end);
  }
}
