package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.HostAddress;
import io.massifdb.jdbc.internal.url.MassifUrl;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A URL's preferences for the nodes that its connections go to. Connections with equal preferences
/// share one [Topology].
///
/// @param zones the best first
/// @param together see [Shares]; 0 for no balancing
/// @param way the properties of TLS and sockets, under which an address is reachable or not
/// @param homeOf the database whose home node comes first; null for none
public record Preferences(
    List<HostAddress> hosts,
    List<String> zones,
    int together,
    Map<String, String> way,
    @Nullable String homeOf) {

  public static Preferences of(MassifUrl url, int together) throws SQLException {
    Properties properties = url.properties();
    Map<String, String> way = new TreeMap<>();
    for (String name : properties.stringPropertyNames()) {
      if (NodeProbe.shapesTheWay(name) && !name.equals("sslpassword")) {
        way.put(name, properties.getProperty(name));
      }
    }
    List<String> zones = new ArrayList<>();
    String given = properties.getProperty(DriverOption.ZONE.key, "");
    for (String zone : given.isEmpty() ? new String[0] : given.split(",", -1)) {
      if (!zone.strip().matches("[\\w.-]+")) {
        throw new SQLException(
            "property "
                + DriverOption.ZONE.key
                + " must be zones separated by commas, not "
                + given,
            SqlStates.INVALID_URL);
      }
      zones.add(zone.strip());
    }
    return new Preferences(
        url.hosts(),
        zones,
        together,
        way,
        DriverOption.PREFER_HOME.isTrue(properties) ? url.database() : null);
  }
}
