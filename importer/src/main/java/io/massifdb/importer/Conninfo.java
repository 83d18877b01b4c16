package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.conninfo.ConninfoSyntax;
import io.massifdb.shell.connection.ConnectionTarget;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes the source's address in libpq's forms, for the others that connect to it.
final class Conninfo {
  private static final List<String> PASSED_ON =
      List.of("sslmode", "sslrootcert", "sslcert", "sslkey", "channel_binding", "connect_timeout");

  /// Whatever the source's defaults are, the subscription must read all rows, to their end, and in
  /// forms that the target reads back as the same values.
  private static final String SUBSCRIPTION_OPTIONS =
      "-c lc_monetary=C -c bytea_output=hex -c row_security=off -c statement_timeout=0"
          + " -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c idle_session_timeout=0";

  /// An older server refuses a connection that names `transaction_timeout`.
  private static final int TRANSACTION_TIMEOUT_SINCE = 17;

  private Conninfo() {}

  /// A URI without the password. It is all ASCII, so it passes as an argument in every locale.
  static String forDump(ConnectionTarget source) {
    Map<String, String> keywords = keywords(source);
    keywords.put("options", "-c standard_conforming_strings=on -c idle_session_timeout=0");
    return keywords.entrySet().stream()
        .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8).replace("+", "%20"))
        .collect(Collectors.joining("&", "postgresql:///?", ""));
  }

  /// Pairs with the password.
  ///
  /// @param overrides what differs when a node connects
  static String forSubscription(
      ConnectionTarget source, int majorVersion, Map<String, String> overrides) {
    Map<String, String> keywords = keywords(source);
    String password = source.value("password");
    if (password != null) {
      keywords.put("password", password);
    }
    keywords.putAll(overrides);
    String host = overrides.getOrDefault("host", "");
    if (host.matches("(\\[.*]|[^:]*):\\d+")) {
      putAddress(keywords, host);
    }
    String options =
        SUBSCRIPTION_OPTIONS
            + (majorVersion >= TRANSACTION_TIMEOUT_SINCE ? " -c transaction_timeout=0" : "");
    keywords.merge("options", options, (given, own) -> given + " " + own);
    return ConninfoSyntax.pairs(keywords);
  }

  private static Map<String, String> keywords(ConnectionTarget source) {
    Map<String, String> keywords = new LinkedHashMap<>();
    putAddress(keywords, source.addresses().getFirst());
    keywords.put("user", source.user());
    keywords.put("dbname", source.database());
    for (String keyword : PASSED_ON) {
      String value = source.value(keyword);
      if (value != null) {
        keywords.put(keyword, value);
      }
    }
    return keywords;
  }

  private static void putAddress(Map<String, String> keywords, String address) {
    keywords.put("host", ConnectionTarget.hostOf(address));
    keywords.put("port", ConnectionTarget.portOf(address));
  }
}
