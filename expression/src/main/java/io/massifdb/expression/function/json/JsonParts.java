package io.massifdb.expression.function.json;

import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The elements of a JSON array or the fields of an object, cut out of a text that is known to be
/// valid. Nothing below the top level is parsed, and `json` keeps its blanks, its order and its
/// repeated names.
public final class JsonParts {
  /// @param name empty for an element
  public record Part(String name, String json) {}

  private JsonParts() {}

  static boolean isObject(String json) {
    return json.stripLeading().startsWith("{");
  }

  public static boolean isArray(String json) {
    return json.stripLeading().startsWith("[");
  }

  /// Returns an empty list for a scalar.
  public static List<Part> of(String json) {
    List<Part> parts = new ArrayList<>();
    String name = "";
    int start = 0;
    int depth = 0;
    LongLoop loop = new LongLoop();
    for (int at = 0; at < json.length(); at = next(json, at)) {
      loop.turn();
      char c = json.charAt(at);
      boolean closes = c == '}' || c == ']';
      if (c == '{' || c == '[') {
        start = depth == 0 ? at + 1 : start;
        depth++;
      } else if (depth == 1 && (closes || c == ',' || c == ':')) {
        String piece = json.substring(start, at).strip();
        start = at + 1;
        if (c == ':') {
          name = unquoted(piece);
        } else if (!piece.isEmpty()) {
          Headroom.requireNext(parts.size());
          parts.add(new Part(name, piece));
        }
      } else if (closes) {
        depth--;
      }
    }
    return parts;
  }

  /// Advances by one character, or past a whole string.
  private static int next(String json, int from) {
    int at = from + 1;
    if (json.charAt(from) != '"') {
      return at;
    }
    while (json.charAt(at) != '"') {
      at += json.charAt(at) == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  /// As SQL text: a string without its quotes, NULL for null.
  static @Nullable String plain(@Nullable String json) {
    if (json == null || json.equals("null")) {
      return null;
    }
    return json.startsWith("\"") ? unquoted(json) : json;
  }

  private static String unquoted(String string) {
    return string.indexOf('\\') < 0
        ? string.substring(1, string.length() - 1)
        : (String) JsonText.parse(string);
  }
}
