package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.topology.HostSelector;
import io.massifdb.jdbc.internal.topology.KnownNode;
import io.massifdb.jdbc.internal.topology.NodeName;
import io.massifdb.jdbc.internal.topology.Preferences;
import io.massifdb.jdbc.internal.topology.SilenceWatch;
import io.massifdb.jdbc.internal.topology.TenantRoutes;
import io.massifdb.jdbc.internal.topology.Topology;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.HostAddress;
import io.massifdb.jdbc.internal.url.MassifUrl;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.jdbc.PgConnection;

/// The cluster as one logical connection sees it: opens its physical connections, at the hosts of
/// the URL or at nodes that the [Topology] has discovered, and says when a better node is to be
/// had. Used by one thread at a time; [#leave] and [#failed] may come from another.
final class Cluster {
  private static final Logger LOG = Logger.getLogger("io.massifdb.jdbc");
  private static final long MOVE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /// A move that only improves the spread or the zone must not keep the application waiting.
  private static final long MOVE_PATIENCE_MILLIS = 2000;

  private final MassifUrl url;
  private final Dialer dialer;
  private final HostSelector selector;
  private final long staggerMillis;
  private final long silenceMillis;
  private final @Nullable Topology topology;
  private final Topology.Seat seat = new Topology.Seat();
  private long nextMoveNanos = System.nanoTime();

  Cluster(MassifUrl url, List<HostAddress> hosts) throws SQLException {
    this(url, hosts, null);
  }

  /// Connects inside this process; the host name appears in messages only.
  static Cluster embedded(MassifUrl url, String serverId) throws SQLException {
    return new Cluster(
        url, List.of(new HostAddress("embedded", HostAddress.DEFAULT_PORT)), serverId);
  }

  private Cluster(MassifUrl url, List<HostAddress> hosts, @Nullable String embeddedServerId)
      throws SQLException {
    this.url = url;
    this.dialer = new Dialer(url, embeddedServerId);
    int given = DriverOption.CONNECTIONS_TOGETHER.number(url.properties());
    int together = DriverOption.LOAD_BALANCE.isTrue(url.properties()) ? given : 0;
    this.selector =
        new HostSelector(hosts, together, DriverOption.HOST_DOWN_SECONDS.number(url.properties()));
    this.staggerMillis = DriverOption.CONNECT_STAGGER_MILLIS.number(url.properties());
    this.silenceMillis = DriverOption.SILENCE_MILLIS.number(url.properties());
    Preferences preferences = Preferences.of(url, together);
    boolean discover = DriverOption.DISCOVER.isTrue(url.properties()) && embeddedServerId == null;
    if (!discover && !preferences.zones().isEmpty()) {
      throw new SQLException(
          embeddedServerId == null
              ? "property massif.zone needs massif.discover=true"
              : "property massif.zone is not for embedded databases: choose a node with"
                  + " massif.node",
          SqlStates.INVALID_URL);
    }
    if (preferences.homeOf() != null && (!discover || together == 0)) {
      throw new SQLException(
          "property massif.preferHome needs a remote database, massif.discover=true and"
              + " massif.loadBalance=true",
          SqlStates.INVALID_URL);
    }
    this.topology = discover ? Topology.of(preferences) : null;
  }

  /// A connection as PgJDBC made it, and where it leads.
  ///
  /// @param node null when the server has not said
  record Physical(BaseConnection connection, HostAddress host, @Nullable NodeName node) {
    boolean isOpen() {
      try {
        return !connection.isClosed();
      } catch (SQLException e) {
        return false;
      }
    }

    private String nodes() {
      return Objects.requireNonNullElse(connection.getParameterStatus("massif.nodes"), "");
    }

    /// Closes the socket without a word to the server, which may be gone.
    void abort() {
      try {
        connection.abort(Runnable::run);
      } catch (SQLException e) {
        // The connection is already dead.
      }
    }

    /// Closes a session that is no longer needed, ignoring errors.
    void discard() {
      try {
        connection.close();
      } catch (SQLException e) {
        // The session is already gone.
      }
    }
  }

  /// Opens the first session of the logical connection.
  Physical open() throws SQLException {
    Physical first;
    try {
      first = connect();
    } catch (SQLException | RuntimeException e) {
      leave();
      throw e;
    }
    if (topology == null || url.properties().getProperty(DriverOption.ZONE.key, "").isEmpty()) {
      return first;
    }
    if (topology.shouldWarnOfZone()) {
      String warning =
          "no node is known in zone " + url.properties().getProperty(DriverOption.ZONE.key);
      // Logged as well, because pools clear the warnings of a connection unread.
      LOG.warning(warning);
      ((PgConnection) first.connection()).addWarning(new SQLWarning(warning, "01000"));
    }
    topology.awaitBetterZone(seat);
    Physical better = better(first, false, fresh -> {});
    if (better == null) {
      return first;
    }
    first.discard();
    return better;
  }

  /// Opens a session at the best node that answers.
  Physical connect() throws SQLException {
    List<HostAddress> hosts = selector.order();
    return connect(topology == null ? hosts : selector.upFirst(topology.order(seat, hosts)), 0);
  }

  /// @param patienceMillis 0 to wait for as long as PgJDBC does
  private Physical connect(List<HostAddress> order, long patienceMillis) throws SQLException {
    StaggeredConnect attempts = new StaggeredConnect(order, staggerMillis, this::connectTo);
    try {
      Physical physical = attempts.connect(patienceMillis);
      if (physical == null) {
        throw noHost(order, attempts.failures);
      }
      selector.succeeded(physical.host());
      if (topology != null) {
        topology.arrived(seat, physical.node(), physical.nodes(), url.properties());
      }
      return physical;
    } finally {
      attempts.failedHosts.forEach(selector::failed);
    }
  }

  private Physical connectTo(HostAddress host) throws SQLException {
    if (topology == null) {
      return dialer.connect(host, false);
    }
    KnownNode node = topology.at(host);
    try {
      return url.hosts().contains(host)
          ? dialer.connect(host, true)
          : connectToDiscovered(topology, host, node);
    } catch (SQLException e) {
      if (node != null && SqlStates.meansTryNextHost(e)) {
        topology.refused(node);
      }
      throw e;
    }
  }

  private Physical connectToDiscovered(Topology known, HostAddress host, @Nullable KnownNode node)
      throws SQLException {
    if (node != null) {
      known.verify(node, url.properties());
      Physical physical = dialer.connect(host, true);
      if (node.name.equals(physical.node())) {
        return physical;
      }
      physical.discard();
    }
    throw new SQLException(host + " is no longer a node of the cluster", SqlStates.CANNOT_CONNECT);
  }

  void failed(HostAddress host) {
    selector.failed(host);
    if (topology != null) {
      topology.lost(host);
    }
  }

  /// Has the session ended if its node falls silent. Returns null where that is not wanted, or the
  /// server has not said which node it is.
  SilenceWatch.@Nullable Session watch(Physical physical, BooleanSupplier isReplaceable) {
    NodeName node = physical.node();
    if (topology == null || node == null || silenceMillis == 0) {
      return null;
    }
    Runnable abort =
        () -> {
          failed(physical.host());
          physical.abort();
        };
    return topology
        .watch()
        .add(node, physical.host(), url.properties(), silenceMillis, isReplaceable, abort);
  }

  /// Records the node list that the server reported. Call it only right after a response.
  void heardFrom(Physical physical) {
    if (topology != null && physical.node() != null) {
      topology.heard(physical.node(), physical.nodes(), url.properties());
      topology.heardOfHome(physical.connection().getParameterStatus("massif.home"));
    }
  }

  /// Restores the state of the old session on its replacement.
  interface Restorer {
    void restore(BaseConnection fresh) throws SQLException;
  }

  /// A session to replace `current` with; null when that should stay, or must for now.
  ///
  /// @param balance also for the sake of an even spread
  @Nullable Physical better(Physical current, boolean balance, Restorer restorer) {
    if (topology == null || current.node() == null || System.nanoTime() - nextMoveNanos < 0) {
      return null;
    }
    boolean leaving = topology.isLeaving(seat);
    HostAddress target = topology.betterPlace(seat, balance, url.properties());
    if (target == null && !leaving) {
      return null;
    }
    return replacement(
        current,
        target != null ? List.of(target) : otherHostsFirst(current.host()),
        leaving ? 0 : MOVE_PATIENCE_MILLIS,
        current.node()::isPeerOf,
        restorer);
  }

  /// Returns null unless the node takes connections.
  @Nullable HostAddress addressOf(NodeName node) {
    return topology == null ? null : topology.addressOf(node.id(), url.properties());
  }

  /// A session at the node to replace `current` with; null when there is none for now.
  @Nullable Physical at(NodeName node, HostAddress address, Physical current, Restorer restorer) {
    return System.nanoTime() - nextMoveNanos < 0
        ? null
        : replacement(current, List.of(address), MOVE_PATIENCE_MILLIS, node::equals, restorer);
  }

  private @Nullable Physical replacement(
      Physical current,
      List<HostAddress> order,
      long patienceMillis,
      Predicate<@Nullable NodeName> isWanted,
      Restorer restorer) {
    Physical fresh = null;
    try {
      fresh = connect(order, patienceMillis);
      if (!isLeaving() && isWanted.test(fresh.node())) {
        restorer.restore(fresh.connection());
        return fresh;
      }
    } catch (SQLException e) {
      LOG.log(Level.FINE, "a connection stays at its node", e);
    }
    if (fresh != null) {
      fresh.discard();
    }
    uses(current);
    nextMoveNanos = System.nanoTime() + MOVE_PAUSE_NANOS;
    return null;
  }

  /// Counts the logical connection at the node of this session.
  void uses(Physical physical) {
    if (topology != null) {
      topology.seat(seat, physical.node());
    }
  }

  /// Null without discovery.
  @Nullable TenantRoutes tenants() {
    return topology == null ? null : topology.tenants();
  }

  /// The current host stays in the list, because it may be a load balancer.
  private List<HostAddress> otherHostsFirst(HostAddress present) {
    selector.failed(present);
    return selector.order();
  }

  /// Whether the current session's node has asked its clients to leave.
  boolean isLeaving() {
    return topology != null && topology.isLeaving(seat);
  }

  /// Called when the logical connection ends.
  void leave() {
    if (topology != null) {
      topology.leave(seat);
    }
  }

  private SQLException noHost(List<HostAddress> order, List<SQLException> failures) {
    SQLException last = failures.get(failures.size() - 1);
    if (failures.size() == 1) {
      return last;
    }
    String state = last.getSQLState();
    SQLException all =
        new SQLException(
            "no host of " + order + " accepts connections; last: " + last.getMessage(),
            state == null ? SqlStates.CANNOT_CONNECT : state,
            last);
    failures.subList(0, failures.size() - 1).forEach(all::addSuppressed);
    return all;
  }
}
