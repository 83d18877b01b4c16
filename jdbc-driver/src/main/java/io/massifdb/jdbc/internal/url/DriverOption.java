package io.massifdb.jdbc.internal.url;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/// Our own connection properties; all others belong to PgJDBC.
public enum DriverOption {
  FAILOVER(
      "massif.failover",
      "true",
      "Move a connection whose host died to another host, between transactions only"),
  RETRY_READS(
      "massif.retryReads",
      "true",
      "Send a query in autocommit mode to another host when its host died before the answer"),
  ASK_FATE(
      "massif.askFate",
      "true",
      "Ask another host what became of a transaction whose connection was lost in COMMIT"),
  REPLAY(
      "massif.replay",
      "false",
      "Run a transaction again at another node when its own is lost, and go on if it reads the"
          + " same"),
  REPLAY_ATTEMPTS("massif.replayAttempts", "10", "How often one transaction is replayed at most"),
  REPLAY_BYTES(
      "massif.replayBytes",
      "4194304",
      "A transaction whose statements and parameters take more memory is not replayed, and such a"
          + " batch cannot move to another node"),
  DISCOVER(
      "massif.discover",
      "true",
      "Learn the cluster's other nodes and use them; false: only the hosts of the URL"),
  ZONE("massif.zone", "", "Prefer the nodes of this zone; several zones by commas, the best first"),
  LOAD_BALANCE("massif.loadBalance", "true", "Use all hosts, else the first one that answers"),
  CONNECTIONS_TOGETHER(
      "massif.connectionsTogether",
      "32",
      "So many connections in a row go to the same host, where their data comes to; 1: each to"
          + " another"),
  PREFER_HOME(
      "massif.preferHome", "false", "Fill the home node of the database first, while it has one"),
  TENANT(
      "massif.tenant",
      "",
      "Send transactions to the node of this tenant, unless setClientInfo names another"),
  TENANT_GROUP(
      "massif.tenantGroup",
      "",
      "The tenant_group of the tenant's tables, if the database has more than one"),
  NODE_CONNECTIONS(
      "massif.nodeConnections",
      "8",
      "One connection keeps sessions at no more than this many nodes of its tenants; at least 2"),
  TENANT_CACHE_MILLIS(
      "massif.tenantCacheMillis",
      "5000",
      "How long the driver relies on an answer about the node of a tenant's group"),
  CONNECT_STAGGER_MILLIS(
      "massif.connectStaggerMillis",
      "250",
      "Try the next host as well when one has not answered for so long; 0: only when it failed"),
  HOST_DOWN_SECONDS(
      "massif.hostDownSeconds", "5", "How long a host that failed is tried only after the others"),
  SILENCE_MILLIS(
      "massif.silenceMillis",
      "1000",
      "End the connections to a node that has not answered for so long, once another node has lost"
          + " it too; 0: never"),
  NODES(
      "massif.nodes",
      "",
      "Embedded only, short form nodes: the size of the cluster, 1 to 9; by default that of the"
          + " folder, else 1"),
  LOCALITIES(
      "massif.localities",
      "",
      "Embedded only, short form localities: where the nodes stand, dealt to them in turn, as"
          + " zone=a:zone=b:region=eu,zone=c"),
  DEFAULT_ISOLATION(
      "massif.defaultIsolation",
      "",
      "Embedded only, short form defaultIsolation: serializable, repeatable-read or read-committed;"
          + " by default that of the folder, else serializable"),
  POSTGRESQL_VERSION(
      "massif.postgresqlVersion",
      "",
      "Embedded only, short form postgresqlVersion: the version of PostgreSQL that a new database"
          + " reports, 15 or 18; by default that of the folder, else 18"),
  NODE("massif.node", "", "Embedded only, short form node: the node to connect to while it runs"),
  KEEP_OPEN(
      "massif.keepOpen",
      "false",
      "Embedded only, short form keepOpen: the database outlives its last connection"),
  INIT(
      "massif.init",
      "",
      "Embedded only, short form init: SQL files or classpath:NAME, separated by commas, that fill"
          + " a new database"),
  SQL_PORT(
      "massif.sqlPort",
      "",
      "Embedded only: also listen for SQL on this loopback port, where any local process is"
          + " trusted"),
  HTTP_PORT(
      "massif.httpPort",
      "",
      "Embedded only: serve health, metrics and the page on this loopback port");

  static final List<DriverOption> LISTENERS = List.of(SQL_PORT, HTTP_PORT);

  public static final String PREFIX = "massif.";

  public final String key;
  public final String defaultValue;
  public final String description;

  DriverOption(String key, String defaultValue, String description) {
    this.key = key;
    this.defaultValue = defaultValue;
    this.description = description;
  }

  public boolean isTrue(Properties properties) throws SQLException {
    String value = properties.getProperty(key, defaultValue).toLowerCase(Locale.ROOT);
    return switch (value) {
      case "true", "on", "yes", "1" -> true;
      case "false", "off", "no", "0" -> false;
      default ->
          throw new SQLException(
              "property " + key + " must be true or false, not " + value, SqlStates.INVALID_URL);
    };
  }

  public int number(Properties properties) throws SQLException {
    String value = properties.getProperty(key, defaultValue);
    try {
      int number = Integer.parseInt(value);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Falls through to the error below.
    }
    throw new SQLException(
        "property " + key + " must be a whole number from 0 to 2147483647, not " + value,
        SqlStates.INVALID_URL);
  }

  /// Refuses a property of our prefix that does not exist, naming the one that was likely meant.
  static void check(Properties properties) throws SQLException {
    for (String name : properties.stringPropertyNames()) {
      if (name.toLowerCase(Locale.ROOT).startsWith(PREFIX) && !keys().contains(name)) {
        throw new SQLException(
            "unknown property " + name + "; did you mean " + closest(name) + "?",
            SqlStates.INVALID_URL);
      }
    }
  }

  /// Refuses a listener's port that is out of range, or that is given for a remote database.
  static void checkListeners(Properties properties, boolean embedded) throws SQLException {
    for (DriverOption option : LISTENERS) {
      if (!properties.containsKey(option.key)) {
        continue;
      }
      if (!embedded) {
        throw new SQLException(
            "property " + option.key + " is for embedded databases only", SqlStates.INVALID_URL);
      }
      int port = option.number(properties);
      if (port == 0 || port > 65_535) {
        throw new SQLException(
            "property " + option.key + " must be a port from 1 to 65535, not " + port,
            SqlStates.INVALID_URL);
      }
    }
  }

  private static List<String> keys() {
    List<String> keys = new ArrayList<>();
    for (DriverOption option : values()) {
      keys.add(option.key);
    }
    return keys;
  }

  private static String closest(String name) {
    String best = FAILOVER.key;
    int bestDistance = Integer.MAX_VALUE;
    for (String key : keys()) {
      int distance = editDistance(name.toLowerCase(Locale.ROOT), key.toLowerCase(Locale.ROOT));
      if (distance < bestDistance) {
        bestDistance = distance;
        best = key;
      }
    }
    return best;
  }

  private static int editDistance(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int substituted = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substituted, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
