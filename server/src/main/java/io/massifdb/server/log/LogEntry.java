package io.massifdb.server.log;

import io.massifdb.kvapi.trace.TraceParent;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/// One call of a logger.
///
/// @param template has `{}` for each argument
/// @param span in which the thread was
public record LogEntry(
    Instant time,
    Severity level,
    String logger,
    String template,
    List<@Nullable Object> arguments,
    @Nullable Throwable thrown,
    @Nullable TraceParent span) {

  String message() {
    return MessageFormatter.basicArrayFormat(template, arguments.toArray());
  }

  /// The arguments that the template names, as in `range={}`.
  Map<String, @Nullable Object> fields() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    int place = template.indexOf("{}");
    for (int i = 0; i < arguments.size() && place >= 0; i++) {
      if (template.startsWith("=", place - 1)) {
        int start = place - 1;
        while (start > 0 && Character.isJavaIdentifierPart(template.charAt(start - 1))) {
          start--;
        }
        fields.put(template.substring(start, place - 1), arguments.get(i));
      }
      place = template.indexOf("{}", place + 2);
    }
    return fields;
  }
}
