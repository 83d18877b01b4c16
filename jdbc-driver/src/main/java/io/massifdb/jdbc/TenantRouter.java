package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.topology.NodeName;
import io.massifdb.jdbc.internal.topology.TenantRoutes;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.MassifUrl;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PgConnection;

/// Takes a connection to the node of the tenant that the application has named (ADR 0144). Every
/// node can run every transaction, so a tenant that cannot be followed gives a warning and never an
/// error. Confined to the thread that uses the connection.
final class TenantRouter {
  /// The names that are both client info and properties of the URL.
  static final List<String> NAMES = List.of(DriverOption.TENANT.key, DriverOption.TENANT_GROUP.key);

  private static final Logger LOG = Logger.getLogger("io.massifdb.jdbc");
  private static final String WHERE =
      "SELECT group_id, node_id FROM pg_catalog.massif_tenant_node(?, ?)";
  private static final String NO_DATA = "02000";

  /// Bounds the memory of the remembered routes.
  private static final int TEXT_MAX = 256;

  /// The SQLSTATEs that this process has logged as a warning.
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private final PhysicalLink link;
  private final @Nullable TenantRoutes routes;
  private final MassifUrl url;
  private final long lifeNanos;
  private final Map<String, String> clientInfo = new HashMap<>();
  private final Set<String> warned = new HashSet<>();
  private TenantRoutes.@Nullable Tenant tenant;

  /// The application has named a tenant, and the connection has had no chance to move since.
  private boolean named;

  private boolean routed;

  /// @param routes null without discovery
  TenantRouter(PhysicalLink link, @Nullable TenantRoutes routes, MassifUrl url, int lifeMillis) {
    this.link = link;
    this.routes = routes;
    this.url = url;
    this.lifeNanos = TimeUnit.MILLISECONDS.toNanos(lifeMillis);
    this.tenant = tenant(url, clientInfo);
  }

  /// @param value null or empty to go back to the value of the URL
  void set(String name, @Nullable String value) {
    if (value == null || value.isEmpty()) {
      clientInfo.remove(name);
    } else {
      clientInfo.put(name, value);
    }
    tenant = tenant(url, clientInfo);
    named = tenant != null;
  }

  @Nullable String get(String name) {
    return value(name, url, clientInfo);
  }

  private static @Nullable String value(String name, MassifUrl url, Map<String, String> info) {
    String value = info.getOrDefault(name, url.properties().getProperty(name, ""));
    return value.isEmpty() ? null : value;
  }

  private static TenantRoutes.@Nullable Tenant tenant(MassifUrl url, Map<String, String> info) {
    String key = value(DriverOption.TENANT.key, url, info);
    if (key == null) {
      return null;
    }
    Properties properties = url.properties();
    String group = value(DriverOption.TENANT_GROUP.key, url, info);
    return new TenantRoutes.Tenant(
        new TenantRoutes.Tables(url.database(), properties.getProperty("user", ""), group), key);
  }

  boolean hasTenant() {
    return tenant != null;
  }

  /// Whether a tenant was named during a transaction, so that the move is still to come.
  boolean isBehind() {
    return named;
  }

  /// Whether tenants have decided the connection's node. It then takes no part in an even spread,
  /// which would move it back and forth.
  boolean hasRouted() {
    return routed;
  }

  /// Moves to the tenant's node, unless a transaction is open.
  ///
  /// @param hasStatements whether statements are open, whose results need their session
  /// @param isPinned whether one of them cannot be opened on another session
  void follow(boolean hasStatements, boolean isPinned) {
    TenantRoutes.Tenant wanted = tenant;
    if (wanted == null || (link.isAlive() && link.inTransaction())) {
      return;
    }
    // Only a move that the application expects may bring it back to a used session.
    boolean expected = named;
    named = false;
    if (!link.isAlive()) {
      return;
    }
    NodeName here = link.node();
    if (routes == null || here == null) {
      warn(SqlStates.NOT_SUPPORTED, "routing needs massif.discover=true and a remote cluster");
    } else if (isPinned || !link.canMove()) {
      if (expected || !routed) {
        warn("55000", "the session cannot move to another node");
      }
    } else if (wanted.key().length() > TEXT_MAX) {
      warn("22001", "the key is longer than " + TEXT_MAX + " characters");
    } else {
      int node = nodeOf(wanted, routes);
      if (node != TenantRoutes.NONE) {
        routed = true;
        link.closeIdleSpares();
        link.moveTo(new NodeName(here.cluster(), node), expected, expected || hasStatements);
      }
    }
  }

  private int nodeOf(TenantRoutes.Tenant wanted, TenantRoutes known) {
    try {
      return known.nodeOf(wanted, lifeNanos, it -> link.aside(session -> ask(session, it)));
    } catch (SQLException e) {
      String state = String.valueOf(e.getSQLState());
      warn(state, String.valueOf(e.getMessage()));
      // Pools clear warnings unread. The other errors may quote the key, which is the user's data.
      if (TenantRoutes.concernsAllTenants(e) && LOGGED.add(state)) {
        LOG.warning("transactions are not sent to their tenants' nodes: " + e.getMessage());
      }
      return TenantRoutes.NONE;
    }
  }

  private static TenantRoutes.Place ask(Connection session, TenantRoutes.Tenant tenant)
      throws SQLException {
    try (PreparedStatement query = session.prepareStatement(WHERE)) {
      query.setString(1, tenant.tables().name());
      query.setString(2, tenant.key());
      try (ResultSet row = query.executeQuery()) {
        if (!row.next()) {
          throw new SQLException("no partition takes the key", NO_DATA);
        }
        return new TenantRoutes.Place(row.getLong(1), row.getInt(2));
      }
    }
  }

  /// Warns once for each SQLSTATE, since warnings pile up on a connection until they are cleared.
  private void warn(String state, String reason) {
    if (link.isAlive() && warned.add(state)) {
      try {
        link.physical()
            .unwrap(PgConnection.class)
            .addWarning(
                new SQLWarning(
                    "the connection does not go to its tenant's node: " + reason, "01000"));
      } catch (SQLException e) {
        LOG.log(Level.FINE, "a closed connection takes no warning", e);
      }
    }
  }
}
