package io.massifdb.server.command;

import io.massifdb.cluster.health.RuleDifferences;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.membership.NodeStates;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RuleVersions;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.server.command.config.DurationConverter;
import io.massifdb.server.seam.SecureRandomSource;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.security.encryption.KeySource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `massif node status|list|drain|finalize|decommission|recommission`, and the commands for store
/// keys.
@Command(
    name = "node",
    description = "Nodes of the cluster.",
    subcommands = RecoverCommand.class,
    mixinStandardHelpOptions = true)
public final class NodeCommand {
  private static final Duration CALL = Duration.ofSeconds(10);
  private static final int EMPTY_LOOKS = 2;
  private static final Backoff LOOK = Backoff.constant("decommission", Duration.ofSeconds(1));

  @Command(name = "status", description = "List the nodes.", mixinStandardHelpOptions = true)
  int status(@Mixin AdminConnection connection) throws InterruptedException {
    StatusReport report = report(connection);
    if (!(connection.call(new ClusterRequest.Versions(), CALL)
        instanceof ClusterReply.Versions versions)) {
      throw new IllegalStateException("unexpected answer to Versions");
    }
    StoreKeyStatus keys = new StoreKeyStatus(report);
    System.out.printf(
        "%-5s %-16s %8s %7s %-22s %-22s %-22s %-8s %-8s %-6s %s%s%n",
        "node",
        "state",
        "replicas",
        "leases",
        "sql",
        "rpc",
        "http",
        "version",
        "formats",
        "active",
        keys.heading(),
        "locality");
    for (NodeDescriptor node : report.members()) {
      VersionRange spoken = versions.spoken().get(node.id());
      System.out.printf(
          "%-5d %-16s %8d %7d %-22s %-22s %-22s %-8s %-8s %-6d %s%s%n",
          node.id().value(),
          NodeStates.of(node.id(), report),
          report.replicasOn(node.id()),
          report.leasesOf(node.id()),
          node.sqlAddress(),
          node.rpcAddress(),
          node.httpAddress(),
          node.version(),
          spoken == null ? "unknown" : spoken,
          versions.active(),
          keys.cell(node.id()),
          node.locality().equals(Locality.NONE) ? "-" : node.locality());
    }
    keys.notices().forEach(notice -> System.out.printf("%n%s%n", notice));
    ruleWarnings(report).forEach(warning -> System.out.printf("%nwarning: %s%n", warning));
    MaintenanceCalls.printPendingUpgrade(versions);
    return 0;
  }

  /// Compares the nodes that answer with the first of them that tells its rules.
  static List<String> ruleWarnings(StatusReport report) {
    List<NodeDescriptor> live =
        report.members().stream()
            .filter(node -> !report.unreachable().contains(node.id()))
            .filter(node -> !node.rules().equals(RuleVersions.UNKNOWN))
            .toList();
    return live.isEmpty() ? List.of() : RuleDifferences.of(live.getFirst(), live).warnings();
  }

  @Command(
      name = "list",
      description = "Numbers and states of the nodes, for scripts.",
      mixinStandardHelpOptions = true)
  int list(@Mixin AdminConnection connection) throws InterruptedException {
    StatusReport report = report(connection);
    for (NodeDescriptor node : report.members()) {
      System.out.println(node.id().value() + " " + NodeStates.of(node.id(), report));
    }
    return 0;
  }

  @Command(
      name = "drain",
      description = {
        "Move clients and leases from a node, so that it can be stopped without errors.",
        "Open transactions get the time of the cluster setting drain.timeout.",
        "Exit code 0: it may be stopped; 1: not yet; 2: bad usage."
      },
      mixinStandardHelpOptions = true)
  int drain(
      @Parameters(paramLabel = "NODE", description = "Its number.") int node,
      @Option(names = "--undo", description = "Let it serve again, as a restart does.")
          boolean undo,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    NodeId drained = new NodeId(node);
    requireMember(drained, report(connection));
    if (undo) {
      MaintenanceCalls.undoDrain(drained, connection);
    } else {
      MaintenanceCalls.drain(drained, connection);
    }
    return 0;
  }

  @Command(
      name = "finalize",
      aliases = "finalise",
      description = {
        "Turn on the features of this release, after all nodes were upgraded to it.",
        "The previous release cannot run on this cluster afterwards."
      },
      mixinStandardHelpOptions = true)
  int finalizeUpgrade(@Mixin AdminConnection connection) throws InterruptedException {
    MaintenanceCalls.finalizeUpgrade(connection);
    return 0;
  }

  @Command(
      name = "generate-key",
      description = "Write a random store key, for --store-key-file, to a new file.",
      mixinStandardHelpOptions = true)
  int generateKey(@Parameters(paramLabel = "FILE", description = "A new file.") Path file)
      throws IOException {
    System.out.printf(
        "wrote store key %s to %s; keep a copy, because nothing else opens the data%n",
        KeySource.generate(file, new SecureRandomSource()), file);
    return 0;
  }

  @Command(
      name = "rotate-key",
      description = {
        "Let a running node read its key file or command again, and move to the first key.",
        "Exit code 0: the node does not need its old key any more; 1: keep that key; 2: bad usage."
      },
      mixinStandardHelpOptions = true)
  int rotateKey(
      @Parameters(paramLabel = "NODE", description = "Its number.") int node,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    NodeId rotated = new NodeId(node);
    StatusReport before = report(connection);
    requireMember(rotated, before);
    String old = new StoreKeyStatus(before).require(rotated);
    requireDone(
        connection.call(new ClusterRequest.RotateKey(rotated), ClusterRequest.RotateKey.TIME_MAX));
    System.out.println(new StoreKeyStatus(report(connection)).afterRotation(rotated, old));
    return 0;
  }

  @Command(
      name = "decommission",
      description = {
        "Move all replicas and leases from a node, so that it can be stopped for good.",
        "Exit code 0: it holds nothing any more; 1: not done; 2: bad usage."
      },
      mixinStandardHelpOptions = true)
  int decommission(
      @Parameters(paramLabel = "NODE", description = "Its number.") int node,
      @Option(names = "--no-wait", description = "Only begin.") boolean noWait,
      @Option(
              names = "--timeout",
              paramLabel = "DURATION",
              converter = DurationConverter.class,
              description = "Give up waiting after so long, as 10m; it goes on all the same.")
          Duration timeout,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    NodeId leaver = new NodeId(node);
    StatusReport before = report(connection);
    requireMember(leaver, before);
    List<Long> stuck = stuck(leaver, before);
    if (!stuck.isEmpty()) {
      throw new IllegalStateException(
          "no other live node could take ranges " + stuck + ": add a node first");
    }
    connection.call(new ClusterRequest.SetStanding(leaver, NodeStanding.DECOMMISSIONING), CALL);
    if (noWait) {
      System.out.println("node " + node + " is being decommissioned");
      return 0;
    }
    return awaitEmpty(leaver, timeout, connection);
  }

  @Command(
      name = "recommission",
      description = "Take a decommissioned node back.",
      mixinStandardHelpOptions = true)
  int recommission(
      @Parameters(paramLabel = "NODE", description = "Its number.") int node,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    NodeId back = new NodeId(node);
    requireMember(back, report(connection));
    connection.call(new ClusterRequest.SetStanding(back, NodeStanding.ACTIVE), CALL);
    System.out.println("node " + node + " is active");
    return 0;
  }

  private static void requireMember(NodeId node, StatusReport report) {
    if (report.members().stream().noneMatch(member -> member.id().equals(node))) {
      throw new IllegalStateException("there is no node " + node.value());
    }
    if (report.standings().get(node) == NodeStanding.RETIRED) {
      throw new IllegalStateException(
          "node " + node.value() + " is retired: another one came under its address");
    }
  }

  /// Ranges that have a vote on the node and on every other live node. A learner does not count:
  /// one on the node is removed without a successor, and one elsewhere can become the successor.
  static List<Long> stuck(NodeId leaver, StatusReport report) {
    List<NodeId> others =
        report.members().stream()
            .map(NodeDescriptor::id)
            .filter(id -> !id.equals(leaver) && NodeStates.of(id, report).equals(NodeStates.LIVE))
            .toList();
    return report.ranges().stream()
        .filter(range -> votes(leaver, range))
        .filter(range -> others.stream().allMatch(other -> votes(other, range)))
        .map(RangeReport::id)
        .toList();
  }

  private static boolean votes(NodeId node, RangeReport range) {
    return range.replicas().contains(node) && !range.learners().contains(node);
  }

  private static int awaitEmpty(
      NodeId leaver, @Nullable Duration timeout, AdminConnection connection)
      throws InterruptedException {
    try (SystemClock clock = new SystemClock()) {
      long began = clock.monotonicNanos();
      String said = "";
      int empty = 0;
      while (true) {
        StatusReport report = report(connection);
        long replicas = report.replicasOn(leaver);
        String now =
            "node %d: %d replicas, %d leases"
                .formatted(leaver.value(), replicas, report.leasesOf(leaver));
        if (!now.equals(said)) {
          System.out.println(now);
          said = now;
        }
        empty = replicas == 0 && !report.ranges().isEmpty() ? empty + 1 : 0;
        // checked repeatedly, because a node that answers late reports no replicas
        if (empty == EMPTY_LOOKS) {
          System.out.println("node " + leaver.value() + " is decommissioned and may be stopped");
          return 0;
        }
        if (timeout != null && clock.monotonicNanos() - began > timeout.toNanos()) {
          throw new IllegalStateException("not done in time; it goes on in the background");
        }
        LOOK.pause(clock);
      }
    }
  }

  static StatusReport report(AdminConnection connection) throws InterruptedException {
    if (connection.call(new ClusterRequest.Status(), CALL) instanceof StatusReport report) {
      return report;
    }
    throw new IllegalStateException("unexpected answer to Status");
  }

  static void requireDone(ClusterReply reply) {
    if (!(reply instanceof ClusterReply.Done)) {
      throw new IllegalStateException("unexpected answer " + reply);
    }
  }
}
