package io.massifdb.cluster.allocator;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.oracle.IssuedTimestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps replicas and leases where they should be, on the node that leads the system range:
///
/// ```
/// ask all nodes -> Decider -> ChangeVoters, TransferLease, Split
/// ```
///
/// A move may still be under way when that lease has moved on: a change names the voters it was
/// decided for, and the range does one at a time. While there is nothing to do it looks rarely.
public final class Allocator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Allocator.class);
  private static final Duration CHANGE_BUDGET = Duration.ofMinutes(10);
  private static final Duration STEP_BUDGET = Duration.ofSeconds(5);
  private static final Duration QUIET_PAUSE = Duration.ofSeconds(15);
  private static final int LOOKS_PER_DEATH = 3;
  private static final int LOOKS_LEFT_OUT = 4;

  private final AllocatorSettings settings;
  private final Supplier<StatusReport> status;
  private final KvSender sender;
  private final Clock clock;
  private final Scheduler scheduler;
  private final LeaderTask rounds;
  private final SilenceTracker silences;
  private final Supplier<Map<NodeId, NodeStanding>> standings;
  private final Supplier<IssuedTimestamps> issued;
  private final AllocatorInputs surroundings;
  private final LeaseView lease;
  private final OracleDemand demand = new OracleDemand();
  private final Duration quietPause;
  private final Map<Long, Move> underWay = new ConcurrentSkipListMap<>();
  private Map<NodeId, NodeStanding> lookedAtStandings = Map.of();
  private SpanPlacements lookedAtPlacements = SpanPlacements.DEFAULT;
  private Decider decider;
  private OptionalLong deciderTerm = OptionalLong.empty();
  private boolean quiet;
  private long lookedNanos;
  private volatile Published published = new Published(Map.of(), 0);

  private record Published(Map<String, NodeId> homes, long nanos) {}

  /// @param status polls all nodes, which is costly and blocks
  /// @param standings the node standings as this node last read them
  /// @param issued the timestamps that this node's oracle has issued
  public Allocator(
      AllocatorSettings settings,
      Supplier<StatusReport> status,
      Supplier<Map<NodeId, NodeStanding>> standings,
      Supplier<IssuedTimestamps> issued,
      AllocatorInputs surroundings,
      KvSender sender,
      LeaseView lease,
      Clock clock,
      Scheduler scheduler) {
    this.settings = settings;
    this.status = status;
    this.standings = standings;
    this.issued = issued;
    this.surroundings = surroundings;
    this.lease = lease;
    this.decider = new Decider(settings, surroundings);
    this.sender = sender;
    this.clock = clock;
    this.scheduler = scheduler;
    Duration often = settings.deadAfter().dividedBy(LOOKS_PER_DEATH);
    this.quietPause = often.compareTo(QUIET_PAUSE) < 0 ? often : QUIET_PAUSE;
    Duration longest =
        quietPause.compareTo(settings.interval()) < 0 ? settings.interval() : quietPause;
    this.silences = new SilenceTracker(longest.multipliedBy(LOOKS_LEFT_OUT));
    this.rounds = new LeaderTask("allocator", clock, lease, settings.interval(), this::round);
  }

  public void start() {
    rounds.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
  }

  /// Returns the home node of each unit that has one, by name. The result stays valid for a few
  /// rounds after this node loses the lease, until the next allocator takes over. Thread-safe.
  public Map<String, NodeId> homes() {
    Published last = published;
    return clock.monotonicNanos() - last.nanos > settings.interval().toNanos() * LOOKS_LEFT_OUT
        ? Map.of()
        : last.homes;
  }

  private void round() {
    long now = clock.monotonicNanos();
    NodeId oracleTarget = demand.sample(issued.get(), now);
    SpanPlacements placements = surroundings.placements().get();
    if (placements == null) {
      return;
    }
    OptionalLong term = lease.leaseTerm(RangeId.SYSTEM);
    if (!term.equals(deciderTerm)) {
      decider = new Decider(settings, surroundings);
      deciderTerm = term;
      quiet = false;
    }
    Duration deadAfter = surroundings.settings().get(MemberSettings.DEAD_AFTER);
    long pauseNanos = Math.min(quietPause.toNanos(), deadAfter.toNanos() / LOOKS_PER_DEATH);
    if (quiet
        && placements.equals(lookedAtPlacements)
        && oracleTarget == null
        && !demand.isInUse()
        && now - lookedNanos < pauseNanos
        && standings.get().equals(lookedAtStandings)) {
      return;
    }
    lookedAtPlacements = placements;
    lookedAtStandings = standings.get();
    StatusReport report = status.get();
    if (!lease.leaseTerm(RangeId.SYSTEM).equals(term)) {
      return; // The poll may have spanned a pause of this node, and another allocator works now.
    }
    lookedNanos = clock.monotonicNanos();
    List<NodeId> members = report.members().stream().map(NodeDescriptor::id).toList();
    silences.round(lookedNanos, members, report.unreachable());
    Decider.Outcome outcome =
        decider.round(
            report,
            placements,
            node ->
                surroundings.settings().isLoaded() && silences.of(node).compareTo(deadAfter) > 0,
            demand,
            underWay,
            lookedNanos);
    published = new Published(outcome.homes(), lookedNanos);
    quiet = outcome.moves().isEmpty() && underWay.isEmpty() && !outcome.isWatching();
    for (Move move : outcome.moves()) {
      if (!rounds.isClosed() && underWay.putIfAbsent(move.range(), move) == null) {
        scheduler.spawn("allocator move", () -> carryOut(move));
      }
    }
  }

  private void carryOut(Move move) {
    try {
      Answer answer = new Answer.Done();
      for (Request step : steps(move)) {
        if (answer instanceof Answer.Done) {
          answer =
              sender.send(
                  step, step instanceof Request.Upkeep.ChangeVoters ? CHANGE_BUDGET : STEP_BUDGET);
        }
      }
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

  private static List<Request> steps(Move move) {
    return switch (move) {
      case Move.Change change -> {
        Request voters =
            new Request.Upkeep.ChangeVoters(
                change.start(),
                new ArrayList<>(change.present()),
                new ArrayList<>(change.wanted()));
        NodeId leader = change.leader();
        yield leader == null
            ? List.of(voters)
            : List.of(voters, new Request.TransferLease(change.start(), leader));
      }
      case Move.Transfer transfer ->
          List.of(new Request.TransferLease(transfer.start(), transfer.to()));
      // Split from the last key, so that the range being split repeatedly keeps its leader.
      case Move.Split split ->
          split.keys().reversed().stream()
              .<Request>map(key -> new Request.Split(key, false))
              .toList();
    };
  }

  /// Does not log the range's start key, which is user data.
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
      case Move.Split _ -> LOG.info("range split: range={} why={}", range, move.why());
      case Move.Transfer transfer ->
          LOG.info("lease moved: range={} to={} why={}", range, transfer.to(), move.why());
    }
  }

  private static void logNotDone(Move move, String cause) {
    LOG.info(
        "move not done: range={} why={} cause={}", new RangeId(move.range()), move.why(), cause);
  }
}
