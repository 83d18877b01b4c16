package io.massifdb.server.gateway;

import io.massifdb.cluster.membership.NodeDirectory;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.MessageWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Tells one client of the cluster's nodes, if its start-up options ask for it. The list travels as
/// a ParameterStatus behind answers that the client gets anyway, so a driver needs no connection
/// and no thread of its own to follow it.
final class Discovery {
  private static final String IDENTIFY = "massif.identify=on";
  private static final Pattern EXPECT = Pattern.compile("massif\\.expect=([1-9]\\d{0,8})\\b");
  private static final String REPORT = "massif.report_nodes=on";

  /// HikariCP checks a connection before use only when it has rested for half a second.
  private static final long BUSY_NANOS = Duration.ofMillis(600).toNanos();

  private final NodeDirectory directory;
  private final Clock clock;
  private final String database;
  private @Nullable String told;
  private @Nullable NodeId toldHome;
  private volatile long answeredNanos;
  private volatile boolean inTransaction;

  private Discovery(NodeDirectory directory, String database, Clock clock) {
    this.database = database;
    this.directory = directory;
    this.clock = clock;
    this.answeredNanos = clock.monotonicNanos();
  }

  /// Null for a client that does not ask.
  static @Nullable Discovery of(
      Map<String, String> parameters, NodeDirectory directory, Clock clock) {
    return asks(parameters, REPORT)
        ? new Discovery(directory, parameters.getOrDefault("database", ""), clock)
        : null;
  }

  /// Whether the client asks for this node's identity before it sends a password.
  static boolean asksIdentity(Map<String, String> parameters) {
    return asks(parameters, IDENTIFY);
  }

  /// An error is the only message with a text that clients accept before they have logged in. Its
  /// detail tells a driver that the node which it expected does not answer this one either.
  static SqlException identity(Map<String, String> parameters, NodeDirectory directory) {
    var identity =
        new SqlException(SqlState.CONNECTION_REJECTED, "this is node " + directory.identity());
    Matcher expected = EXPECT.matcher(parameters.getOrDefault("options", ""));
    return expected.find() && directory.hasLost(new NodeId(Integer.parseInt(expected.group(1))))
        ? identity.withDetail("Node " + expected.group(1) + " does not answer.")
        : identity;
  }

  /// Ends an idle session. The routine tells our driver that it may send its statement elsewhere.
  static SqlException drained() {
    return new SqlException(
            SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command")
        .withDetail("The node is draining. It has run nothing since its last answer.")
        .withRoutine("massif_drain");
  }

  private static boolean asks(Map<String, String> parameters, String option) {
    return parameters.getOrDefault("options", "").contains(option);
  }

  /// Whether the client will likely be back in a moment, hear of a drain, and go by itself.
  boolean isBusy() {
    return inTransaction || clock.monotonicNanos() - answeredNanos < BUSY_NANOS;
  }

  /// Writes what the client has not been told yet; from the session's thread.
  void report(MessageWriter writer, boolean idle) {
    answeredNanos = clock.monotonicNanos();
    inTransaction = !idle;
    String nodes = directory.text();
    if (told == null) {
      writer.parameterStatus("massif.node", directory.identity());
    }
    if (!nodes.equals(told)) {
      writer.parameterStatus("massif.nodes", nodes);
      told = nodes;
    }
    NodeId home = directory.home(database);
    if (!Objects.equals(home, toldHome)) {
      writer.parameterStatus("massif.home", home == null ? "" : Integer.toString(home.value()));
      toldHome = home;
    }
  }
}
