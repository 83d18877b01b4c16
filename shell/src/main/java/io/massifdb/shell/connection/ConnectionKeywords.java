package io.massifdb.shell.connection;

import io.massifdb.shell.system.ShellException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// libpq's connection keywords: their environment variables and PgJDBC's names for them.
final class ConnectionKeywords {
  /// Keywords that pass to the driver as they are, and the property that takes each.
  static final Map<String, String> PROPERTIES =
      Map.ofEntries(
          Map.entry("user", "user"),
          Map.entry("options", "options"),
          Map.entry("application_name", "ApplicationName"),
          Map.entry("sslmode", "sslmode"),
          Map.entry("sslrootcert", "sslrootcert"),
          Map.entry("sslcrl", RevocationVerifier.KEYWORD),
          Map.entry("sslcert", "sslcert"),
          Map.entry("sslkey", "sslkey"),
          Map.entry("sslpassword", "sslpassword"),
          Map.entry("channel_binding", "channelBinding"),
          Map.entry("gssencmode", "gssEncMode"));

  /// Keywords that the shell acts on itself.
  private static final Set<String> OWN =
      Set.of(
          "host",
          "hostaddr",
          "port",
          "dbname",
          "password",
          "passfile",
          "service",
          "connect_timeout",
          "client_encoding");

  /// Keywords that are supported only with the values that describe what happens anyway.
  private static final Map<String, List<String>> CHOICES =
      Map.of(
          "sslmode", List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full"),
          "channel_binding", List.of("disable", "prefer", "require"),
          "gssencmode", List.of("disable", "prefer"),
          "target_session_attrs", List.of("any", "read-write", "primary", "prefer-standby"),
          "sslcompression", List.of("0"),
          "sslsni", List.of("1"),
          "keepalives", List.of("1"),
          "ssl_min_protocol_version", List.of("TLSv1", "TLSv1.1", "TLSv1.2"));

  static final Map<String, String> VARIABLES =
      Map.ofEntries(
          Map.entry("PGHOST", "host"),
          Map.entry("PGHOSTADDR", "hostaddr"),
          Map.entry("PGPORT", "port"),
          Map.entry("PGDATABASE", "dbname"),
          Map.entry("PGUSER", "user"),
          Map.entry("PGPASSWORD", "password"),
          Map.entry("PGPASSFILE", "passfile"),
          Map.entry("PGOPTIONS", "options"),
          Map.entry("PGAPPNAME", "application_name"),
          Map.entry("PGCLIENTENCODING", "client_encoding"),
          Map.entry("PGCONNECT_TIMEOUT", "connect_timeout"),
          Map.entry("PGCHANNELBINDING", "channel_binding"),
          Map.entry("PGGSSENCMODE", "gssencmode"),
          Map.entry("PGTARGETSESSIONATTRS", "target_session_attrs"),
          Map.entry("PGREQUIREPEER", "requirepeer"),
          Map.entry("PGSSLMODE", "sslmode"),
          Map.entry("PGSSLROOTCERT", "sslrootcert"),
          Map.entry("PGSSLCERT", "sslcert"),
          Map.entry("PGSSLKEY", "sslkey"),
          Map.entry("PGSSLCRL", "sslcrl"),
          Map.entry("PGSSLCRLDIR", "sslcrldir"),
          Map.entry("PGSSLSNI", "sslsni"),
          Map.entry("PGSSLCOMPRESSION", "sslcompression"),
          Map.entry("PGSSLMINPROTOCOLVERSION", "ssl_min_protocol_version"),
          Map.entry("PGSSLMAXPROTOCOLVERSION", "ssl_max_protocol_version"));

  private ConnectionKeywords() {}

  /// Refuses what would otherwise be ignored; `label` is what the user wrote.
  static void check(String keyword, String value, String label) throws ShellException {
    List<String> choices = CHOICES.get(keyword);
    if (choices == null && !OWN.contains(keyword) && !PROPERTIES.containsKey(keyword)) {
      throw new ShellException("the connection option " + label + " is not supported");
    }
    if (choices != null && !choices.contains(value)) {
      throw new ShellException(
          label + " must be " + String.join(", ", choices) + "; not \"" + value + "\"");
    }
    if (keyword.equals("connect_timeout") && !value.matches("\\d{1,6}")) {
      throw new ShellException(label + " must be a number of seconds; not \"" + value + "\"");
    }
    if (keyword.equals("port")) {
      for (String port : value.split(",", -1)) {
        if (!port.isEmpty()
            && (!port.matches("0*[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535)) {
          throw new ShellException(label + " must be from 1 to 65535; not \"" + port + "\"");
        }
      }
    }
  }
}
