package io.massifdb.shell.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.ShellException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a `postgresql://` URI, a `jdbc:massif:` URL or `keyword=value` pairs.
public final class ConnectionString {
  /// Beside libpq's keywords: the address of an embedded server and the driver's properties.
  static final String EMBEDDED = "embedded";

  static final String PROPERTIES = "properties";

  private static final Pattern URI_PARTS =
      Pattern.compile(
          "(?:postgres(?:ql)?|jdbc:massif)://(?:([^:@/?]*)(?::([^@/?]*))?@)?([^/?]*)(?:/([^?]*))?(?:\\?(.*))?");
  private static final Pattern PAIR =
      Pattern.compile(
          "\\s*(\\w+)\\s*=\\s*(?:'((?:[^'\\\\]|\\\\.)*+)'|((?:[^\\s\\\\']|\\\\.)*+)(?!'))\\s*");

  private ConnectionString() {}

  /// Whether this is more than the name of a database.
  public static boolean isOne(String text) {
    return text.startsWith("jdbc:") || text.contains("://") || text.contains("=");
  }

  /// The keywords that the text sets.
  public static Map<String, String> parse(String text) throws ShellException {
    Map<String, String> values = new HashMap<>();
    Matcher uri = URI_PARTS.matcher(text);
    if (text.startsWith("jdbc:massif:embedded:")) {
      String[] halves = text.split("\\?", 2);
      values.put(EMBEDDED, halves[0]);
      jdbcProperties(halves.length > 1 ? halves[1] : "", values);
    } else if (uri.matches()) {
      address(uri, values);
      String query = uri.group(5) == null ? "" : uri.group(5);
      if (text.startsWith("jdbc:")) {
        values.putIfAbsent("host", "localhost");
        values.putIfAbsent("port", ConnectionTarget.DEFAULT_PORT);
        jdbcProperties(query, values);
      } else {
        for (String pair : query.isEmpty() ? new String[0] : query.split("&")) {
          String[] halves = pair.split("=", 2);
          put(values, decoded(halves[0]), halves.length > 1 ? decoded(halves[1]) : "");
        }
      }
    } else if (text.matches("(?s)[\\w:]+://.*|jdbc:.*")) {
      throw new ShellException(
          "a URL must begin with jdbc:massif://, jdbc:massif:embedded: or postgresql://");
    } else {
      pairs(text, values);
    }
    return values;
  }

  private static void address(Matcher uri, Map<String, String> values) throws ShellException {
    put(values, "user", decoded(uri.group(1)));
    put(values, "password", decoded(uri.group(2)));
    put(values, "host", decoded(uri.group(3)));
    put(values, "dbname", decoded(uri.group(4)));
  }

  /// User and password are taken out, since `\c` and a prompt may replace them.
  private static void jdbcProperties(String query, Map<String, String> values)
      throws ShellException {
    List<String> others = new ArrayList<>();
    for (String pair : query.split("&")) {
      String[] halves = pair.split("=", 2);
      if (halves.length == 2 && (halves[0].equals("user") || halves[0].equals("password"))) {
        put(values, halves[0], decoded(halves[1].replace('+', ' ')));
      } else if (!pair.isEmpty()) {
        others.add(pair);
      }
    }
    values.put(PROPERTIES, String.join("&", others));
  }

  private static void pairs(String text, Map<String, String> values) throws ShellException {
    Matcher pair = PAIR.matcher(text);
    for (int at = 0; at < text.length(); at = pair.end()) {
      if (!pair.region(at, text.length()).lookingAt()) {
        throw new ShellException(
            "the connection string needs keyword=value at character " + (at + 1));
      }
      String value = pair.group(2) == null ? pair.group(3) : pair.group(2);
      put(values, pair.group(1), value.replaceAll("\\\\(.)", "$1"));
    }
  }

  static void put(Map<String, String> values, String keyword, String value) throws ShellException {
    if (!value.isEmpty()) {
      ConnectionKeywords.check(keyword, value, keyword);
      values.put(keyword, value);
    }
  }

  private static String decoded(@Nullable String text) throws ShellException {
    try {
      return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      throw new ShellException("the URL has a % without two hexadecimal digits; write %25 for it");
    }
  }
}
