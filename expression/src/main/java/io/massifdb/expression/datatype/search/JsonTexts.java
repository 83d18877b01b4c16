package io.massifdb.expression.datatype.search;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.json.JsonText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The texts in a JSON document, for searching and for headlines.
final class JsonTexts {
  private static final Set<String> KINDS = Set.of("string", "numeric", "boolean", "key", "all");
  private static final Pattern TOKEN =
      Pattern.compile(
          "(\"(?:[^\"\\\\]++|\\\\.)*+\")(\\s*+:)?|(true|false)|(-?[0-9][0-9.eE+-]*+)|\\s++");

  private JsonTexts() {}

  /// The kinds that the last argument of `json_to_tsvector` names.
  static Set<String> kinds(String filter) {
    Object parsed = JsonText.parse(filter);
    if (parsed instanceof Map) {
      throw invalid("wrong flag type, only arrays and scalars are allowed");
    }
    Set<String> kinds = new HashSet<>();
    for (Object flag : parsed instanceof List<?> list ? list : List.of(parsed)) {
      if (!(flag instanceof String name)) {
        throw invalid("flag array element is not a string");
      }
      if (!KINDS.contains(name.toLowerCase(Locale.ROOT))) {
        throw invalid("wrong flag in flag array: \"" + name + "\"");
      }
      kinds.add(name.toLowerCase(Locale.ROOT));
    }
    return kinds.contains("all") ? KINDS : kinds;
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
  }

  static List<String> of(String json, Set<String> kinds) {
    List<String> texts = new ArrayList<>();
    for (Matcher it = TOKEN.matcher(json); it.find(); ) {
      if (it.group(1) != null && kinds.contains(it.group(2) != null ? "key" : "string")) {
        texts.add((String) JsonText.parse(it.group(1)));
      } else if ((it.group(3) != null && kinds.contains("boolean"))
          || (it.group(4) != null && kinds.contains("numeric"))) {
        texts.add(it.group());
      }
    }
    return texts;
  }

  /// Without blanks, and with other strings as values.
  static String withStrings(String json, UnaryOperator<String> change) {
    return TOKEN
        .matcher(json)
        .replaceAll(it -> {
          StringBuilder out = new StringBuilder();
          if (it.group(1) == null) {
            out.append(it.group().strip());
          } else if (it.group(2) != null) {
            out.append(it.group(1)).append(':');
          } else {
            JsonText.quote(out, change.apply((String) JsonText.parse(it.group(1))));
          }
          return Matcher.quoteReplacement(out.toString());
        });
  }
}
