package io.massifdb.changefeed.subscription.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A libpq connection string or URI. No error and no text of it shows a password. An error does not
/// quote the input either, since a password with a space or a slash looks like other parts.
public final class ConnectionInfo {
  private static final Set<String> SECRET = Set.of("password", "sslpassword");
  private static final Set<String> FREE =
      Set.of(
          "host",
          "hostaddr",
          "port",
          "dbname",
          "user",
          "password",
          "options",
          "application_name",
          "fallback_application_name",
          "connect_timeout",
          "sslrootcert",
          "sslcert",
          "sslkey",
          "sslpassword");

  /// The keywords that take only some values. A value that libpq knows but a node cannot honor is
  /// left out.
  private static final Map<String, List<String>> CHOICES =
      Map.of(
          "sslmode", List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full"),
          "channel_binding", List.of("disable", "prefer", "require"),
          "gssencmode", List.of("disable", "prefer"),
          "target_session_attrs", List.of("any", "read-write", "primary"),
          "sslcompression", List.of("0"),
          "sslsni", List.of("1"),
          "keepalives", List.of("0", "1"),
          "client_encoding", List.of("UTF8", "utf8", "UTF-8", "utf-8"),
          "replication", List.of("database"),
          "ssl_min_protocol_version", List.of("TLSv1", "TLSv1.1", "TLSv1.2"));

  private static final Set<String> UNSUPPORTED =
      Set.of(
          "passfile",
          "service",
          "keepalives_idle",
          "keepalives_interval",
          "keepalives_count",
          "tcp_user_timeout",
          "sslcrl",
          "sslcrldir",
          "requiressl",
          "requirepeer",
          "ssl_max_protocol_version",
          "krbsrvname",
          "gsslib");

  private static final Pattern PAIR =
      Pattern.compile(
          "(\\w+)\\s*=\\s*(?:'((?:[^'\\\\]|\\\\.)*+)'|(?!')((?:[^\\s\\\\]|\\\\.)*+))\\s*",
          Pattern.DOTALL);
  private static final Pattern URI =
      Pattern.compile(
          "postgres(?:ql)?://(?:([^:@/?]*)(?::([^@/]*))?@)?([^/?]*)(?:/([^?@]*))?(?:\\?(.*))?");
  private static final Pattern ADDRESS = Pattern.compile("(?:\\[([^]]*)]|([^:]*))(?::(.*))?");
  private static final Pattern HOST = Pattern.compile("[\\w.:%-]*");

  /// `user= password=x`, as an empty variable of a script leaves it, names the user `password=x`.
  /// Views and the publisher's errors would show that value.
  private static final Pattern STRAY_PASSWORD =
      Pattern.compile("(?i)password\\s*=|://[^/]*:[^/]*@");

  private final String text;
  private final Map<String, String> values;

  /// A server to try.
  public record Address(String host, int port) {}

  private ConnectionInfo(String text, Map<String, String> values) {
    this.text = text;
    this.values = values;
  }

  /// @throws SqlException 42601 if the text is malformed, 0A000 for an option without support
  public static ConnectionInfo parse(String text) {
    boolean isUri = text.startsWith("postgres://") || text.startsWith("postgresql://");
    Map<String, String> values = isUri ? ofUri(text) : ofPairs(text.strip());
    values.forEach(ConnectionInfo::check);
    values.values().removeIf(String::isEmpty);
    ConnectionInfo info = new ConnectionInfo(text, values);
    var _ = info.addresses();
    return info;
  }

  private static Map<String, String> ofPairs(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    Matcher pair = PAIR.matcher(text);
    for (int at = 0; at < text.length(); at = pair.end()) {
      if (!pair.region(at, text.length()).lookingAt()) {
        throw invalid("expected keyword=value at character " + (at + 1));
      }
      String value = pair.group(2) == null ? pair.group(3) : pair.group(2);
      values.put(pair.group(1), value.replaceAll("(?s)\\\\(.)", "$1"));
    }
    return values;
  }

  private static Map<String, String> ofUri(String text) {
    Matcher uri = URI.matcher(text);
    if (!uri.matches()) {
      throw invalid("the URI is malformed; special characters need percent-encoding");
    }
    List<String> hosts = new ArrayList<>();
    List<String> ports = new ArrayList<>();
    for (String part : uri.group(3).split(",", -1)) {
      Matcher address = ADDRESS.matcher(part);
      if (!address.matches()) {
        throw invalid("a host of the URI is malformed");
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
        throw invalid("a parameter of the URI has no \"=\"");
      }
      if (pair.equals("ssl=true")) {
        values.put("sslmode", "require");
      } else {
        values.put(decoded(halves[0]), decoded(halves[1]));
      }
    }
    return values;
  }

  private static String decoded(@Nullable String text) {
    try {
      return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw invalid("the URI has a % without two hexadecimal digits");
    }
  }

  private static void check(String keyword, String value) {
    List<String> choices = CHOICES.get(keyword);
    if (UNSUPPORTED.contains(keyword)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "connection option \"" + keyword + "\" is not supported");
    }
    if (choices == null && !FREE.contains(keyword)) {
      throw invalid("invalid connection option");
    }
    if (value.indexOf('\0') >= 0) {
      throw invalid("a value holds a zero byte");
    }
    if (!SECRET.contains(keyword) && STRAY_PASSWORD.matcher(value).find()) {
      throw invalid("the value of " + keyword + " holds a password; write an empty value as ''");
    }
    if (choices != null && !value.isEmpty() && !choices.contains(value)) {
      throw invalid(keyword + " must be one of " + String.join(", ", choices));
    }
    if (keyword.equals("connect_timeout") && !value.matches("\\d{0,6}")) {
      throw invalid("connect_timeout must be a number of seconds");
    }
  }

  private static SqlException invalid(String why) {
    return new SqlException(SqlState.SYNTAX_ERROR, "invalid connection string syntax: " + why);
  }

  /// Returns the servers in the order in which to try them.
  public List<Address> addresses() {
    String[] hosts = values.getOrDefault("hostaddr", value("host", "")).split(",", -1);
    String[] ports = value("port", "").split(",", -1);
    if (ports.length != 1 && ports.length != hosts.length) {
      throw invalid("the numbers of hosts and ports differ");
    }
    List<Address> addresses = new ArrayList<>();
    for (int i = 0; i < hosts.length; i++) {
      String host = hosts[i].strip();
      String port = ports[ports.length == 1 ? 0 : i].strip();
      if (host.startsWith("/") || host.startsWith("@")) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "a subscription cannot connect to a Unix socket");
      }
      if (!HOST.matcher(host).matches()) {
        throw invalid("a host name is malformed");
      }
      int number = port.isEmpty() ? 5432 : port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
      if (number < 1 || number > 65_535) {
        throw invalid("a port must be a number from 1 to 65535");
      }
      addresses.add(new Address(host.isEmpty() ? "localhost" : host, number));
    }
    return addresses;
  }

  public @Nullable String value(String keyword) {
    return values.get(keyword);
  }

  public String value(String keyword, String otherwise) {
    return values.getOrDefault(keyword, otherwise);
  }

  /// Returns a copy in which `user`, `dbname` and `application_name` are set.
  public ConnectionInfo withDefaults(String user, String application) {
    Map<String, String> all = new LinkedHashMap<>(values);
    all.putIfAbsent("user", user);
    all.putIfAbsent("dbname", value("user", user));
    all.putIfAbsent("application_name", value("fallback_application_name", application));
    return new ConnectionInfo(text, all);
  }

  /// The text as it was given, with its passwords. It is only for storing.
  public String secretText() {
    return text;
  }

  /// Returns a connection string with the same options, but without passwords.
  @Override
  public String toString() {
    if (!text.contains("password") && SECRET.stream().noneMatch(values::containsKey)) {
      return text;
    }
    return values.entrySet().stream()
        .filter(it -> !SECRET.contains(it.getKey()))
        .map(it -> it.getKey() + "=" + quoted(it.getValue()))
        .collect(Collectors.joining(" "));
  }

  private static String quoted(String value) {
    return value.matches("[^\\s'\\\\]+")
        ? value
        : "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
