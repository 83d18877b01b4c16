package io.massifdb.server.command;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.repair.CheckOutcome;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `massif range list|check|move|transfer-lease`.
@Command(name = "range", description = "Ranges of the cluster.", mixinStandardHelpOptions = true)
public final class RangeCommand {
  private static final Duration MOVE = Duration.ofMinutes(10);
  private static final Duration TRANSFER = Duration.ofSeconds(20);

  /// Prints the ranges, one a line, in key order; learners with an asterisk.
  @Command(name = "list", description = "List the ranges.", mixinStandardHelpOptions = true)
  int list(@Mixin AdminConnection connection) throws InterruptedException {
    List<RangeReport> ranges = NodeCommand.report(connection).ranges();
    System.out.printf(
        "%-7s %-11s %-12s %12s %10s  %s%n",
        "range", "leaseholder", "replicas", "bytes", "applied", "start");
    for (RangeReport range : ranges) {
      NodeId leaseholder = range.leaseholder();
      System.out.printf(
          "%-7d %-11s %-12s %12s %10d  %s%n",
          range.id(),
          leaseholder == null ? "-" : leaseholder.toString(),
          range.replicas().stream()
              .map(node -> node + (range.learners().contains(node) ? "*" : ""))
              .collect(Collectors.joining(",")),
          Objects.toString(range.knownBytes(), "-"),
          range.appliedIndex(),
          range.start());
    }
    return 0;
  }

  @Command(
      name = "check",
      description = {
        "Compare the replicas of ranges by checksum, and replace a minority that differs.",
        "Exit code 0: consistent or repaired; 1: diverged or not compared; 2: bad usage."
      },
      mixinStandardHelpOptions = true)
  int check(
      @Parameters(paramLabel = "RANGE", arity = "0..1", description = "Its number (default: all).")
          @Nullable Long range,
      @Option(
              names = "--trust",
              paramLabel = "NODE",
              description =
                  "replace the replicas of RANGE that differ from this node's, even a majority")
          @Nullable Integer trust,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    if (trust != null && (range == null || trust < 1)) {
      System.err.println("massif: --trust needs a RANGE and the number of a node");
      return 2;
    }
    List<Long> ranges =
        range == null
            ? NodeCommand.report(connection).ranges().stream().map(RangeReport::id).toList()
            : List.of(range);
    NodeId trusted = trust == null ? null : new NodeId(trust);
    boolean well = true;
    System.out.printf("%-7s %-11s %s%n", "range", "outcome", "checksums");
    for (long id : ranges) {
      ClusterReply.RangeChecked checked =
          switch (connection.ask(new ClusterRequest.CheckRange(id, trusted), MOVE)) {
            case ClusterReply.RangeChecked it -> it;
            case ClusterReply.Refused(String why) ->
                new ClusterReply.RangeChecked(CheckOutcome.INCOMPLETE.label(), why);
            case ClusterReply other ->
                throw new IllegalStateException("unexpected answer " + other);
          };
      System.out.printf("%-7d %-11s %s%n", id, checked.outcome(), checked.detail());
      well &= CheckOutcome.valueOf(checked.outcome().toUpperCase(Locale.ROOT)).isWell();
    }
    return well ? 0 : 1;
  }

  @Command(
      name = "move",
      description = "Move a replica of a range from one node to another.",
      mixinStandardHelpOptions = true)
  int move(
      @Parameters(paramLabel = "RANGE", description = "Its number.") long range,
      @Option(names = "--from", required = true, paramLabel = "NODE") int from,
      @Option(names = "--to", required = true, paramLabel = "NODE") int to,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    NodeCommand.requireDone(
        connection.call(
            new ClusterRequest.MoveReplica(range, new NodeId(from), new NodeId(to)), MOVE));
    System.out.printf("range %d: replica moved from node %d to node %d%n", range, from, to);
    return 0;
  }

  @Command(
      name = "transfer-lease",
      description = "Move the lease of a range to another of its nodes.",
      mixinStandardHelpOptions = true)
  int transferLease(
      @Parameters(paramLabel = "RANGE", description = "Its number.") long range,
      @Option(names = "--to", required = true, paramLabel = "NODE") int to,
      @Mixin AdminConnection connection)
      throws InterruptedException {
    NodeCommand.requireDone(
        connection.call(new ClusterRequest.MoveLease(range, new NodeId(to)), TRANSFER));
    System.out.printf("range %d: lease on node %d%n", range, to);
    return 0;
  }
}
