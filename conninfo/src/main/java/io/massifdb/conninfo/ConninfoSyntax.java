package io.massifdb.conninfo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads `keyword=value` pairs and `postgresql://` URIs, and writes pairs. Subscriptions store
/// their strings as given, so whatever a release has accepted must stay valid.
public final class ConninfoSyntax {
  private static final Pattern PAIR =
      Pattern.compile(
          "(\\w+)\\s*=\\s*(?:'((?:[^'\\\\]|\\\\.)*+)'|(?!')((?:[^\\s\\\\]|\\\\.)*+))\\s*",
          Pattern.DOTALL);

  /// An `@` in the database's name is refused, because it is usually the end of a password with a
  /// slash, which would then be shown and sent as that name.
  private static final Pattern URI =
      Pattern.compile(
          "postgres(?:ql)?://(?:([^:@/?]*)(?::([^@/]*))?@)?([^/?]*)(?:/([^?@]*))?(?:\\?(.*))?");

  private static final Pattern ADDRESS = Pattern.compile("(?:\\[([^]]*)]|([^:]*))(?::(.*))?");

  private ConninfoSyntax() {}

  public static boolean isUri(String text) {
    return text.startsWith("postgres://") || text.startsWith("postgresql://");
  }

  /// Returns a new map of the keywords in their order, with values that may be empty. The addresses
  /// of a URI become comma-separated lists under `host` and `port`.
  public static Map<String, String> parse(String text) throws MalformedConninfoException {
    return isUri(text) ? ofUri(text) : ofPairs(text.strip());
  }

  /// Returns pairs that [#parse] and libpq read back as these values.
  public static String pairs(Map<String, String> values) {
    return values.entrySet().stream()
        .map(it -> it.getKey() + "=" + quoted(it.getValue()))
        .collect(Collectors.joining(" "));
  }

  private static String quoted(String value) {
    return value.matches("(?U)[^\\s\\p{Cntrl}'\\\\]+")
        ? value
        : "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }

  private static Map<String, String> ofPairs(String text) throws MalformedConninfoException {
    Map<String, String> values = new LinkedHashMap<>();
    Matcher pair = PAIR.matcher(text);
    for (int at = 0; at < text.length(); at = pair.end()) {
      if (!pair.region(at, text.length()).lookingAt()) {
        throw new MalformedConninfoException("expected keyword=value at character " + (at + 1));
      }
      String value = pair.group(2) == null ? pair.group(3) : pair.group(2);
      values.put(pair.group(1), value.replaceAll("(?s)\\\\(.)", "$1"));
    }
    return values;
  }

  private static Map<String, String> ofUri(String text) throws MalformedConninfoException {
    Matcher uri = URI.matcher(text);
    if (!uri.matches()) {
      throw new MalformedConninfoException(
          "the URI is malformed; special characters need percent-encoding");
    }
    List<String> hosts = new ArrayList<>();
    List<String> ports = new ArrayList<>();
    for (String part : uri.group(3).split(",", -1)) {
      Matcher address = ADDRESS.matcher(part);
      if (!address.matches()) {
        throw new MalformedConninfoException("a host of the URI is malformed");
      }
      hosts.add(decoded(address.group(1) == null ? address.group(2) : address.group(1)));
      ports.add(decoded(address.group(3)));
    }
    Map<String, String> values = new LinkedHashMap<>();
    values.put("host", String.join(",", hosts));
    values.put("port", String.join(",", ports));
    values.put("user", decoded(uri.group(1)));
    values.put("password", decoded(uri.group(2)));
    values.put("dbname", decoded(uri.group(4)));
    String query = uri.group(5);
    for (String pair : query == null || query.isEmpty() ? new String[0] : query.split("&")) {
      String[] halves = pair.split("=", 2);
      if (halves.length < 2) {
        throw new MalformedConninfoException("a parameter of the URI has no \"=\"");
      }
      if (pair.equals("ssl=true")) {
        values.put("sslmode", "require");
      } else {
        values.put(decoded(halves[0]), decoded(halves[1]));
      }
    }
    return values;
  }

  /// Undoes percent-encoding. A plus sign stays, and null counts as empty.
  public static String decoded(@Nullable String text) throws MalformedConninfoException {
    try {
      return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw new MalformedConninfoException(
          "the URI has a % without two hexadecimal digits; write %25 for it");
    }
  }
}
