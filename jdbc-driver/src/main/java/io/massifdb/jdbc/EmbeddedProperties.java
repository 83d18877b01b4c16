package io.massifdb.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.postgresql.PGProperty;

/** Finds the properties of an embedded connection that have no effect. */
final class EmbeddedProperties {
  private static final Set<String> REPLACED =
      Set.of(PGProperty.SOCKET_FACTORY.getName(), PGProperty.SOCKET_FACTORY_ARG.getName());

  private EmbeddedProperties() {}

  /**
   * One message for each such property. Values are left out, since one may be a mistyped password.
   *
   * @param atStart the properties of the connection that started the server
   */
  static List<String> warnings(Properties given, Properties atStart) {
    List<String> warnings = new ArrayList<>();
    for (String name : new TreeSet<>(given.stringPropertyNames())) {
      if (REPLACED.contains(name)) {
        warnings.add("property " + name + " is ignored: an embedded database uses no socket");
      } else if (DriverOption.LISTENERS.stream().anyMatch(option -> option.key.equals(name))) {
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
