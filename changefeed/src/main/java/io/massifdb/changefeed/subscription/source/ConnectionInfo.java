package io.massifdb.changefeed.subscription.source;

import io.massifdb.conninfo.ConninfoSyntax;
import io.massifdb.conninfo.MalformedConninfoException;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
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
    Map<String, String> values;
    try {
      values = ConninfoSyntax.parse(text);
    } catch (MalformedConninfoException e) {
      throw invalid(e.getMessage());
    }
    values.forEach(ConnectionInfo::check);
    values.values().removeIf(String::isEmpty);
    ConnectionInfo info = new ConnectionInfo(text, values);
    var _ = info.addresses();
    return info;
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

  private static SqlException invalid(@Nullable String why) {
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
    Map<String, String> shown = new LinkedHashMap<>(values);
    shown.keySet().removeAll(SECRET);
    return ConninfoSyntax.pairs(shown);
  }
}
