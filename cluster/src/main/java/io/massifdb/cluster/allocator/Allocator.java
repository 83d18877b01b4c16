package io.massifdb.cluster.allocator;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.oracle.DrawnTimestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps replicas and leases where they should be, on the node that leads the system range:
 *
 * <pre>
 * ask all nodes -> {@link ClusterView} -> {@link Allocation} -> ChangeVoters, TransferLease to the leaseholders
 * </pre>
 *
 * <p>Two nodes may do so at once while that lease moves: a change names the voters it was decided
 * for, and the range does one at a time. While there is nothing to do it looks rarely.
 */
public final class Allocator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Allocator.class);
  private static final Duration CHANGE_BUDGET = Duration.ofMinutes(10);
  private static final Duration TRANSFER_BUDGET = Duration.ofSeconds(5);
  private static final Duration QUIET_PAUSE = Duration.ofSeconds(15);
  private static final int LOOKS_PER_DEATH = 3;
  private static final int LOOKS_LEFT_OUT = 4;

  private final AllocatorSettings settings;
  private final Supplier<StatusReport> status;
  private final KvSender sender;
  private final Clock clock;
  private final Scheduler scheduler;
  private final LeaderTask rounds;
  private final Silences silences;
  private final Supplier<Map<NodeId, NodeStanding>> standings;
  private final Supplier<DrawnTimestamps> drawn;
  private final OracleDemand demand = new OracleDemand();
  private final Duration quietPause;
  private final Map<Long, Move> underWay = new ConcurrentSkipListMap<>();
  private Map<NodeId, NodeStanding> lookedAtStandings = Map.of();
  private boolean quiet;
  private long lookedNanos;

  /**
   * @param status asks all nodes, which costs them something; blocks
   * @param standings as this node has read them last
   * @param drawn what this node's oracle has issued
   */
  public Allocator(
      AllocatorSettings settings,
      Supplier<StatusReport> status,
      Supplier<Map<NodeId, NodeStanding>> standings,
      Supplier<DrawnTimestamps> drawn,
      KvSender sender,
      LeaseView lease,
      Clock clock,
      Scheduler scheduler) {
    this.settings = settings;
    this.status = status;
    this.standings = standings;
    this.drawn = drawn;
    this.sender = sender;
    this.clock = clock;
    this.scheduler = scheduler;
    Duration often = settings.deadAfter().dividedBy(LOOKS_PER_DEATH);
    this.quietPause = often.compareTo(QUIET_PAUSE) < 0 ? often : QUIET_PAUSE;
    Duration longest =
        quietPause.compareTo(settings.interval()) < 0 ? settings.interval() : quietPause;
    this.silences = new Silences(longest.multipliedBy(LOOKS_LEFT_OUT));
    this.rounds = new LeaderTask("allocator", clock, lease, settings.interval(), this::round);
  }

  public void start() {
    rounds.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
  }

  private void round() {
    long now = clock.monotonicNanos();
    NodeId drawsMost = demand.look(drawn.get(), now);
    if (quiet
        && drawsMost == null
        && now - lookedNanos < quietPause.toNanos()
        && standings.get().equals(lookedAtStandings)) {
      return;
    }
    lookedAtStandings = standings.get();
    StatusReport report = status.get();
    lookedNanos = clock.monotonicNanos();
    List<NodeId> members = report.members().stream().map(NodeDescriptor::id).toList();
    silences.round(lookedNanos, members, report.unreachable());
    List<Move> moves = Allocation.decide(view(report, drawsMost), settings, underWay);
    quiet = moves.isEmpty() && underWay.isEmpty();
    for (Move move : moves) {
      if (!rounds.isClosed() && underWay.putIfAbsent(move.range(), move) == null) {
        scheduler.spawn("allocator move", () -> carryOut(move));
      }
    }
  }

  private ClusterView view(StatusReport report, @Nullable NodeId drawsMost) {
    Map<NodeId, ClusterView.Health> nodes = new TreeMap<>();
    for (NodeDescriptor member : report.members()) {
      nodes.put(member.id(), health(member.id(), report));
    }
    report
        .standings()
        .forEach((node, standing) -> {
          if (standing == NodeStanding.RETIRED) {
            nodes.put(node, ClusterView.Health.DEAD);
          }
        });
    return new ClusterView(
        nodes, report.ranges().stream().map(Allocator::range).toList(), drawsMost);
  }

  private ClusterView.Health health(NodeId node, StatusReport report) {
    boolean leaving = report.standings().get(node) == NodeStanding.DECOMMISSIONING;
    if (!report.unreachable().contains(node)) {
      if (leaving) {
        return ClusterView.Health.LEAVING;
      }
      return report.stalled().contains(node) ? ClusterView.Health.STALLED : ClusterView.Health.LIVE;
    }
    // Who was to leave anyway is not waited for.
    return leaving || silences.of(node).compareTo(settings.deadAfter()) > 0
        ? ClusterView.Health.DEAD
        : ClusterView.Health.SILENT;
  }

  private static ClusterView.Range range(RangeReport report) {
    TreeSet<NodeId> voters = new TreeSet<>(report.replicas());
    report.learners().forEach(voters::remove);
    return new ClusterView.Range(
        report.id(),
        report.start(),
        voters,
        new TreeSet<>(report.learners()),
        report.leaseholder(),
        report.wantedBy(),
        report.sizeBytes());
  }

  private void carryOut(Move move) {
    try {
      Answer answer =
          switch (move) {
            case Move.Change change ->
                sender.send(
                    new Request.Upkeep.ChangeVoters(
                        change.start(),
                        new ArrayList<>(change.present()),
                        new ArrayList<>(change.wanted())),
                    CHANGE_BUDGET);
            case Move.Transfer transfer ->
                sender.send(
                    new Request.TransferLease(transfer.start(), transfer.to()), TRANSFER_BUDGET);
          };
      if (answer instanceof Answer.Done) {
        logDone(move);
      } else {
        logNotDone(
            move,
            answer instanceof Answer.Refused refused
                ? "refused: " + refused.reason()
                : "the outcome is unknown");
        LOG.debug("{}: {}", move, answer);
      }
    } catch (RuntimeException e) {
      logNotDone(move, e.getClass().getSimpleName());
      LOG.debug("not done: {}", move, e);
    } finally {
      underWay.remove(move.range());
    }
  }

  /** Without the range's first key, which is user data. */
  private static void logDone(Move move) {
    RangeId range = new RangeId(move.range());
    switch (move) {
      case Move.Change change ->
          LOG.info(
              "replicas changed: range={} before={} after={} why={}",
              range,
              change.present(),
              change.wanted(),
              move.why());
      case Move.Transfer transfer ->
          LOG.info("lease moved: range={} to={} why={}", range, transfer.to(), move.why());
    }
  }

  private static void logNotDone(Move move, String cause) {
    LOG.info(
        "move not done: range={} why={} cause={}", new RangeId(move.range()), move.why(), cause);
  }
}
