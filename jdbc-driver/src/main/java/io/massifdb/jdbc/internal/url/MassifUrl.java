package io.massifdb.jdbc.internal.url;

import io.massifdb.jdbc.internal.SqlStates;
import java.io.File;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A parsed URL: `jdbc:massif://h1:p1,h2,h3/database?name=value&...` or
/// `jdbc:massif:embedded:mem:NAME?...`, `jdbc:massif:embedded:file:DIR?...`.
///
/// Properties of the URL win over those given beside it, as in PgJDBC. Immutable but for
/// `properties`, which nobody changes after parsing.
///
/// @param hosts in the order written; empty for an embedded server
public record MassifUrl(
    String text,
    List<HostAddress> hosts,
    String database,
    @Nullable Embedded embedded,
    Properties properties) {

  public static final String PREFIX = "jdbc:massif:";
  private static final String EMBEDDED_PREFIX = PREFIX + "embedded:";
  private static final Pattern PROPERTY_AFTER_SEMICOLON =
      Pattern.compile(";((?:massif\\.)?(?:nodes?|keepOpen|init)=)", Pattern.CASE_INSENSITIVE);
  private static final String DEFAULT_NAME = "massif";
  private static final String CONNECT_TIMEOUT_SECONDS = "5";

  /// Identifies an embedded server of this process.
  public record Embedded(String kind, String location) {}

  public static boolean accepts(String url) {
    return url.startsWith(PREFIX);
  }

  public static MassifUrl parse(String url, Properties given) throws SQLException {
    int question = url.indexOf('?');
    String address = question < 0 ? url : url.substring(0, question);
    Properties properties = flatten(given);
    if (question >= 0) {
      parseQuery(url.substring(question + 1), properties);
    }
    DriverOption.check(properties);
    EmbeddedProperties.normalize(properties, address.startsWith(EMBEDDED_PREFIX));
    DriverOption.checkListeners(properties, address.startsWith(EMBEDDED_PREFIX));
    properties.putIfAbsent("user", DEFAULT_NAME);
    properties.putIfAbsent("connectTimeout", CONNECT_TIMEOUT_SECONDS);
    properties.putIfAbsent("tcpKeepAlive", "true");
    if (address.startsWith(EMBEDDED_PREFIX)) {
      return parseEmbedded(address, properties);
    }
    if (!address.startsWith(PREFIX + "//")) {
      throw new SQLException(
          "malformed URL " + address + "; expected jdbc:massif://host:port/database",
          SqlStates.INVALID_URL);
    }
    String rest = address.substring(PREFIX.length() + 2);
    int slash = rest.indexOf('/');
    String hostList = slash < 0 ? rest : rest.substring(0, slash);
    List<HostAddress> hosts = new ArrayList<>();
    for (String host : hostList.split(",", -1)) {
      hosts.add(HostAddress.parse(host.strip()));
    }
    String database = slash < 0 ? "" : decode(rest.substring(slash + 1));
    return new MassifUrl(
        address, List.copyOf(hosts), orDefault(database, properties), null, properties);
  }

  private static MassifUrl parseEmbedded(String address, Properties properties)
      throws SQLException {
    String rest = address.substring(EMBEDDED_PREFIX.length());
    int colon = rest.indexOf(':');
    String kind = colon < 0 ? rest : rest.substring(0, colon);
    String location = colon < 0 ? "" : rest.substring(colon + 1);
    if ((!kind.equals("mem") && !kind.equals("file")) || location.isEmpty()) {
      throw new SQLException(
          "malformed URL "
              + address
              + "; expected jdbc:massif:embedded:mem:NAME or jdbc:massif:embedded:file:DIR",
          SqlStates.INVALID_URL);
    }
    Embedded embedded = new Embedded(kind, decode(location));
    requireNoH2Syntax(embedded);
    return new MassifUrl(address, List.of(), orDefault("", properties), embedded, properties);
  }

  /// Rejects H2's URL syntax, which would silently become part of the name. An existing folder with
  /// such a name still opens.
  private static void requireNoH2Syntax(Embedded embedded) throws SQLException {
    String location = embedded.location();
    boolean file = embedded.kind().equals("file");
    if (file && new File(location).exists()) {
      return;
    }
    Matcher property = PROPERTY_AFTER_SEMICOLON.matcher(location);
    if (property.find()) {
      throw new SQLException(
          "properties follow ? and &, not a semicolon: write ?" + property.group(1) + "...",
          SqlStates.INVALID_URL);
    }
    if (file && (location.equals("~") || location.startsWith("~/"))) {
      throw new SQLException(
          "~ does not mean the home folder in a URL: write the whole path", SqlStates.INVALID_URL);
    }
  }

  private static String orDefault(String database, Properties properties) {
    return database.isEmpty() ? properties.getProperty("PGDBNAME", DEFAULT_NAME) : database;
  }

  private static Properties flatten(Properties given) {
    Properties flat = new Properties();
    for (String name : given.stringPropertyNames()) {
      flat.setProperty(name, given.getProperty(name));
    }
    return flat;
  }

  private static void parseQuery(String query, Properties into) {
    for (String pair : query.split("&", -1)) {
      if (!pair.isEmpty()) {
        int equals = pair.indexOf('=');
        into.setProperty(
            decode(equals < 0 ? pair : pair.substring(0, equals)),
            equals < 0 ? "" : decode(pair.substring(equals + 1)));
      }
    }
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }
}
