package io.massifdb.shell.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Where to connect and as whom, by libpq's keywords. Immutable.
public final class ConnectionTarget {
  static final String DEFAULT_PORT = "7432";
  private static final String DEFAULT_NAME = "massif";
  private static final String LOGIN_TIMEOUT_SECONDS = "30";

  /// PgJDBC sends its own values of these, which would win over the user's.
  private static final Map<String, String> SET_BY_DRIVER =
      Map.of("timezone", "PGTZ", "datestyle", "PGDATESTYLE");

  private final Map<String, String> values;
  private final List<String> addresses;

  private ConnectionTarget(Map<String, String> values) throws ShellException {
    this.values = Map.copyOf(values);
    this.addresses = addresses(values);
    String revocations = values.get(RevocationVerifier.KEYWORD);
    if (revocations != null && !addresses.isEmpty()) {
      // PgJDBC asks a verifier in no other mode, and a URL's properties win over ours.
      if (!"verify-full".equals(values.get("sslmode"))
          || url().matches(".*[?&](sslmode=(?!verify-full)|sslhostnameverifier=).*")) {
        throw new ShellException(
            "the revocation list " + revocations + " needs sslmode=verify-full");
      }
      var _ = RevocationVerifier.read(revocations);
    }
  }

  /// Completes what was given: from the service file, then from the environment.
  ///
  /// @param useEnvironment false where a program has started the server and knows all about it
  public static ConnectionTarget of(Map<String, String> given, Host host, boolean useEnvironment)
      throws ShellException {
    Map<String, String> values = new HashMap<>(given);
    if (given.containsKey("port")) {
      ConnectionKeywords.check("port", given.get("port"), "the port");
    }
    String password = host.variable("MASSIF_PASSWORD");
    if (password != null) {
      values.putIfAbsent("password", password);
    }
    if (useEnvironment && !given.containsKey(ConnectionString.EMBEDDED)) {
      addEnvironment(values, host);
    }
    return new ConnectionTarget(values);
  }

  private static void addEnvironment(Map<String, String> values, Host host) throws ShellException {
    String service =
        values.containsKey("service") ? values.get("service") : host.variable("PGSERVICE");
    if (service != null && !service.isEmpty()) {
      ConnectionFiles.service(host, service).forEach(values::putIfAbsent);
    }
    if (values.containsKey("host")) {
      values.putIfAbsent("hostaddr", ""); // A host that was named is not led elsewhere.
    }
    for (Map.Entry<String, String> variable : ConnectionKeywords.VARIABLES.entrySet()) {
      String value = host.variable(variable.getKey());
      if (value != null && !value.isEmpty() && !values.containsKey(variable.getValue())) {
        ConnectionKeywords.check(variable.getValue(), value, variable.getKey());
        values.put(variable.getValue(), value);
      }
    }
    if ("1".equals(host.variable("PGREQUIRESSL"))) {
      values.putIfAbsent("sslmode", "require");
    }
    for (Map.Entry<String, String> setting : SET_BY_DRIVER.entrySet()) {
      String value = host.variable(setting.getValue());
      if (value != null && !value.isEmpty()) {
        values.put(setting.getKey(), value);
      }
    }
  }

  private static List<String> addresses(Map<String, String> values) throws ShellException {
    if (values.containsKey(ConnectionString.EMBEDDED)) {
      return List.of();
    }
    String numeric = values.getOrDefault("hostaddr", "");
    String[] hosts = (numeric.isEmpty() ? values.getOrDefault("host", "") : numeric).split(",", -1);
    String[] ports = values.getOrDefault("port", "").split(",", -1);
    if (ports.length != 1 && ports.length != hosts.length) {
      throw new ShellException(
          "cannot match " + ports.length + " ports to " + hosts.length + " hosts");
    }
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < hosts.length; i++) {
      String host = hosts[i].isBlank() ? "localhost" : hosts[i].strip();
      if (host.startsWith("/") || host.startsWith("@")) {
        throw new ShellException(
            "the host "
                + host
                + " is a Unix socket; MassifDB listens on TCP only, so name a host with -h");
      }
      if (!host.startsWith("[") && host.indexOf(':') != host.lastIndexOf(':')) {
        host = "[" + host + "]";
      }
      String port = ports[ports.length == 1 ? 0 : i];
      boolean hasPort = host.indexOf(':', host.lastIndexOf(']') + 1) >= 0;
      addresses.add(hasPort ? host : host + ":" + (port.isEmpty() ? DEFAULT_PORT : port));
    }
    return List.copyOf(addresses);
  }

  /// The target of `\c`. The password is kept only for the same user at the same place.
  public ConnectionTarget changed(Map<String, String> changes, Host host) throws ShellException {
    Map<String, String> all = new HashMap<>(values);
    Map<String, String> given = new HashMap<>(changes);
    if (given.containsKey("service")) {
      ConnectionFiles.service(host, given.get("service")).forEach(given::putIfAbsent);
    }
    if (given.containsKey("port")) {
      ConnectionKeywords.check("port", given.get("port"), "the port");
    }
    if (given.containsKey("host") || given.containsKey("port")) {
      all.remove(ConnectionString.EMBEDDED);
      all.remove("hostaddr");
      if (!addresses.isEmpty()) {
        all.put("host", hostOf(addresses.getFirst()));
        all.put("port", portOf(addresses.getFirst()));
      }
    }
    all.putAll(given);
    ConnectionTarget next = new ConnectionTarget(all);
    if (given.containsKey("password")
        || (next.user().equals(user()) && next.addresses.equals(addresses))) {
      return next;
    }
    return next.withPassword(host.variable("MASSIF_PASSWORD", "PGPASSWORD"));
  }

  public static String hostOf(String address) {
    return address.substring(0, address.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
  }

  public static String portOf(String address) {
    return address.substring(address.lastIndexOf(':') + 1);
  }

  ConnectionTarget withPassword(@Nullable String password) throws ShellException {
    return with("password", password);
  }

  /// With another value of one keyword; null removes it.
  public ConnectionTarget with(String keyword, @Nullable String value) throws ShellException {
    Map<String, String> all = new HashMap<>(values);
    all.compute(keyword, (_, _) -> value);
    return new ConnectionTarget(all);
  }

  /// The hosts, each with its port after a colon. An embedded server has none.
  public List<String> addresses() {
    return addresses;
  }

  /// With the password from the password file, unless it has one.
  public ConnectionTarget withStoredPassword(Host host, Consumer<String> warnings)
      throws ShellException {
    String file = values.getOrDefault("passfile", "~/.pgpass");
    for (String address : hasPassword() ? List.<String>of() : addresses) {
      String password =
          ConnectionFiles.password(
              host, file, List.of(hostOf(address), portOf(address), database(), user()), warnings);
      if (password != null) {
        return withPassword(password);
      }
    }
    return this;
  }

  boolean hasPassword() {
    return !values.getOrDefault("password", "").isEmpty();
  }

  public @Nullable String value(String keyword) {
    return values.get(keyword);
  }

  public String user() {
    return values.getOrDefault("user", DEFAULT_NAME);
  }

  public String database() {
    return values.getOrDefault("dbname", DEFAULT_NAME);
  }

  boolean isEmbedded() {
    return addresses.isEmpty();
  }

  /// The URL without properties, which may be secret.
  @Override
  public String toString() {
    return values.getOrDefault(
        ConnectionString.EMBEDDED,
        "jdbc:massif://"
            + String.join(",", addresses)
            + "/"
            + URLEncoder.encode(database(), UTF_8));
  }

  String url() {
    String query = values.getOrDefault(ConnectionString.PROPERTIES, "");
    return query.isEmpty() ? toString() : this + "?" + query;
  }

  Properties properties() {
    Properties properties = new Properties();
    properties.setProperty("ApplicationName", "massif sql");
    ConnectionKeywords.PROPERTIES.forEach((keyword, property) -> {
      if (values.containsKey(keyword)) {
        properties.setProperty(property, values.get(keyword));
      }
    });
    // Never absent, or PgJDBC would read a password file that we have refused.
    properties.setProperty("password", values.getOrDefault("password", ""));
    // As psql talks: statements as they stand, answers as texts.
    properties.setProperty("preferQueryMode", "simple");
    if (isEmbedded()) {
      if (values.containsKey("dbname")) {
        properties.setProperty("PGDBNAME", database());
      }
      return properties;
    }
    // The node that was named first is the one that is meant.
    properties.setProperty("massif.loadBalance", "false");
    properties.setProperty(
        "loginTimeout", values.getOrDefault("connect_timeout", LOGIN_TIMEOUT_SECONDS));
    if (values.containsKey("connect_timeout")) {
      properties.setProperty("connectTimeout", values.get("connect_timeout"));
    }
    if (values.containsKey(RevocationVerifier.KEYWORD)) {
      properties.setProperty("sslhostnameverifier", RevocationVerifier.class.getName());
    }
    if ("require".equals(values.get("sslmode")) && values.containsKey("sslrootcert")) {
      properties.setProperty("sslmode", "verify-ca"); // As libpq.
    }
    return properties;
  }

  /// Returns statements that restore the settings which the driver overrides in a new session.
  List<String> firstStatements() {
    List<String> statements = new ArrayList<>();
    for (String setting : SET_BY_DRIVER.keySet()) {
      String value = values.get(setting);
      Matcher option =
          Pattern.compile("(?i)(?:-c\\s*|--)" + setting + "=((?:\\\\.|\\S)+)")
              .matcher(values.getOrDefault("options", ""));
      if (value == null && option.find()) {
        value = option.group(1).replaceAll("\\\\(.)", "$1");
      }
      if (value != null) {
        statements.add("SET " + setting + " = " + SqlToken.literal(value));
      }
    }
    return statements;
  }
}
