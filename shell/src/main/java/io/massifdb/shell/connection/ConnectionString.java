package io.massifdb.shell.connection;

import io.massifdb.conninfo.ConninfoSyntax;
import io.massifdb.conninfo.MalformedConninfoException;
import io.massifdb.shell.system.ShellException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads a `postgresql://` URI, a `jdbc:massif:` URL or `keyword=value` pairs.
public final class ConnectionString {
  /// Beside libpq's keywords: the address of an embedded server and the driver's properties.
  static final String EMBEDDED = "embedded";

  static final String PROPERTIES = "properties";

  private ConnectionString() {}

  /// Whether this is more than the name of a database.
  public static boolean isOne(String text) {
    return text.startsWith("jdbc:") || text.contains("://") || text.contains("=");
  }

  /// The keywords that the text sets.
  public static Map<String, String> parse(String text) throws ShellException {
    Map<String, String> values = new HashMap<>();
    String[] halves = text.split("\\?", 2);
    String query = halves.length > 1 ? halves[1] : "";
    try {
      if (text.startsWith("jdbc:massif:embedded:")) {
        values.put(EMBEDDED, halves[0]);
        jdbcProperties(query, values);
      } else if (text.startsWith("jdbc:massif://")) {
        keywords(halves[0].replaceFirst("jdbc:massif", "postgresql"), values);
        values.putIfAbsent("host", "localhost");
        values.putIfAbsent("port", ConnectionTarget.DEFAULT_PORT);
        jdbcProperties(query, values);
      } else if (!ConninfoSyntax.isUri(text) && text.matches("(?s)[\\w:]+://.*|jdbc:.*")) {
        throw new ShellException(
            "a URL must begin with jdbc:massif://, jdbc:massif:embedded: or postgresql://");
      } else {
        keywords(text, values);
      }
    } catch (MalformedConninfoException e) {
      throw new ShellException("invalid connection string: " + e.getMessage());
    }
    return values;
  }

  private static void keywords(String text, Map<String, String> values)
      throws MalformedConninfoException, ShellException {
    Map<String, String> given = ConninfoSyntax.parse(text);
    // Hosts that are all without a port leave it to the environment.
    given.computeIfPresent("port", (_, ports) -> ports.matches(",*") ? null : ports);
    for (Map.Entry<String, String> keyword : given.entrySet()) {
      put(values, keyword.getKey(), keyword.getValue());
    }
  }

  /// User and password are taken out, since `\c` and a prompt may replace them.
  private static void jdbcProperties(String query, Map<String, String> values)
      throws MalformedConninfoException, ShellException {
    List<String> others = new ArrayList<>();
    for (String pair : query.split("&")) {
      String[] halves = pair.split("=", 2);
      if (halves.length == 2 && (halves[0].equals("user") || halves[0].equals("password"))) {
        put(values, halves[0], ConninfoSyntax.decoded(halves[1].replace('+', ' ')));
      } else if (!pair.isEmpty()) {
        others.add(pair);
      }
    }
    values.put(PROPERTIES, String.join("&", others));
  }

  private static void put(Map<String, String> values, String keyword, String value)
      throws ShellException {
    if (!value.isEmpty()) {
      ConnectionKeywords.check(keyword, value, keyword);
      values.put(keyword, value);
    }
  }
}
