package io.massifdb.jdbc.internal.url;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.postgresql.PGProperty;

/// Checks the properties of an embedded connection, and finds those that have no effect.
public final class EmbeddedProperties {
  private static final Set<String> REPLACED =
      Set.of(PGProperty.SOCKET_FACTORY.getName(), PGProperty.SOCKET_FACTORY_ARG.getName());

  private static final List<DriverOption> WITH_SHORT_FORM =
      List.of(
          DriverOption.NODES,
          DriverOption.LOCALITIES,
          DriverOption.DEFAULT_ISOLATION,
          DriverOption.POSTGRESQL_VERSION,
          DriverOption.NODE,
          DriverOption.KEEP_OPEN,
          DriverOption.INIT);

  /// These take effect only on the connection that starts the server.
  private static final Set<String> AT_START =
      Set.of(
          DriverOption.SQL_PORT.key,
          DriverOption.HTTP_PORT.key,
          DriverOption.INIT.key,
          DriverOption.LOCALITIES.key);

  private static final int NODES_MAX = 9;

  private EmbeddedProperties() {}

  /// Replaces short forms such as `nodes` by the full names, and checks the values.
  static void normalize(Properties properties, boolean embedded) throws SQLException {
    for (DriverOption option : WITH_SHORT_FORM) {
      String shortForm = shortForm(option);
      if (!embedded) {
        if (properties.containsKey(option.key)) {
          throw invalid("property " + option.key + " is for embedded databases only");
        }
      } else if (properties.remove(shortForm) instanceof String value) {
        Object other = properties.setProperty(option.key, value);
        if (other != null && !other.equals(value)) {
          throw invalid("properties " + shortForm + " and " + option.key + " differ");
        }
      }
    }
    if (properties.containsKey(DriverOption.NODES.key)) {
      int nodes = DriverOption.NODES.number(properties);
      if (nodes < 1 || nodes > NODES_MAX) {
        throw invalid("property massif.nodes must be from 1 to " + NODES_MAX + ", not " + nodes);
      }
    }
  }

  /// The node that a connection to an open cluster of this size tries first; 0 for any.
  public static int firstNode(Properties properties, int nodes) throws SQLException {
    if (properties.containsKey(DriverOption.NODES.key)
        && DriverOption.NODES.number(properties) != nodes) {
      throw invalid(
          "the embedded database is already open with nodes=%d, not nodes=%d"
              .formatted(nodes, DriverOption.NODES.number(properties)));
    }
    if (!properties.containsKey(DriverOption.NODE.key)) {
      return DriverOption.LOAD_BALANCE.isTrue(properties) ? 0 : 1;
    }
    int node = DriverOption.NODE.number(properties);
    if (node < 1 || node > nodes) {
      throw invalid("there is no node " + node + ": the embedded database has nodes=" + nodes);
    }
    return node;
  }

  /// A warning would be overlooked, and the application would run at an isolation level or a
  /// version that it did not ask for.
  public static void requireSameBehaviour(Properties given, Properties atStart)
      throws SQLException {
    for (DriverOption option :
        List.of(DriverOption.DEFAULT_ISOLATION, DriverOption.POSTGRESQL_VERSION)) {
      String asked = given.getProperty(option.key);
      String first = atStart.getProperty(option.key, "");
      if (asked != null
          && !asked.replaceAll("[-_]", " ").equalsIgnoreCase(first.replaceAll("[-_]", " "))) {
        throw invalid(
            "the embedded database is already open "
                + (first.isEmpty()
                    ? "without " + shortForm(option)
                    : "with " + shortForm(option) + "=" + first));
      }
    }
  }

  private static String shortForm(DriverOption option) {
    return option.key.substring(DriverOption.PREFIX.length());
  }

  private static SQLException invalid(String message) {
    return new SQLException(message, SqlStates.INVALID_URL);
  }

  /// One message for each such property. Values are left out, since one may be a mistyped password.
  ///
  /// @param atStart the properties of the connection that started the server
  public static List<String> warnings(Properties given, Properties atStart) {
    List<String> warnings = new ArrayList<>();
    for (String name : new TreeSet<>(given.stringPropertyNames())) {
      if (REPLACED.contains(name)) {
        warnings.add("property " + name + " is ignored: an embedded database uses no socket");
      } else if (AT_START.contains(name)) {
        if (!given.getProperty(name).equals(atStart.getProperty(name))) {
          warnings.add("property " + name + " is ignored: the embedded database is already open");
        }
      } else if (!name.startsWith(DriverOption.PREFIX) && PGProperty.forName(name) == null) {
        warnings.add("unknown property " + name + " is ignored");
      }
    }
    return warnings;
  }
}
