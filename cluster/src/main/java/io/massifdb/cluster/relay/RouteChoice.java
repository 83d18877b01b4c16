package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Chooses the route to one peer. In each round, probes leave on several routes at the same moment,
/// and the present route loses if another answers in less than half its time. Only that comparison
/// counts: a distant or overloaded peer is as slow on every route, and so keeps its direct one.
///
/// A route is named by its first hop. Not thread-safe.
final class RouteChoice {
  /// What a route may take beyond twice the time of another.
  private static final long MARGIN = Duration.ofMillis(175).toNanos();

  /// A route that takes longer is no help.
  private static final long USEFUL = Duration.ofSeconds(1).toNanos();

  /// A lost round adds this to the score and any other takes 1 off. So three lost rounds in a row
  /// change the route, and so does a link that flaps and loses more than a fifth of its rounds.
  private static final int LOSS = 4;

  private static final int SCORE_MAX = 3 * LOSS;

  /// A detour ends after this many rounds without its answer. Rounds are counted rather than time,
  /// since this process may have been paused.
  private static final int UNANSWERED_ROUNDS_MAX = 30;

  /// The direct link counts as good while it takes at most this much longer than the detour.
  private static final long GOOD_MARGIN = Duration.ofMillis(100).toNanos();

  /// A longer time between two good probes shows that the direct link still fails.
  private static final long GOOD_GAP = Duration.ofMillis(350).toNanos();

  /// How long the direct link must be good before a detour ends. The time doubles whenever the link
  /// fails again within `HOLD_MAX`.
  private static final long HOLD_MIN = Duration.ofSeconds(5).toNanos();

  private static final long HOLD_MAX = Duration.ofMinutes(1).toNanos();

  /// How long a refusal or a late answer describes the direct link.
  private static final long MEMORY = Duration.ofSeconds(3).toNanos();

  /// The probes that left at one moment.
  static final class Round {
    private final long sent;
    private final Map<NodeId, Long> took = new TreeMap<>();

    private Round(long sent) {
      this.sent = sent;
    }
  }

  enum Reason {
    OUTRUN("it is quicker than the detour"),
    RECOVERED("the link works again"),
    ABANDONED("the node does not answer there either"),
    REFUSED("the nodes refuse each other");

    /// Why the direct route is taken, for the log.
    final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  record Change(NodeId hop, Reason reason) {}

  private final NodeId peer;
  private final List<Round> open = new ArrayList<>();
  private NodeId present;
  private NodeId challenger;
  private int score;
  private int unansweredRounds;
  private int unansweredOnDetour;
  private long detourTook;
  private long goodSince;
  private long lastGood;
  private long hold = HOLD_MIN;
  private long relapseUntil;
  private long refusedUntil;
  private long slowUntil;
  private boolean unreachable;

  RouteChoice(NodeId peer, long now) {
    this.peer = peer;
    this.present = peer;
    this.challenger = peer;
    this.relapseUntil = now;
    this.refusedUntil = now;
    this.slowUntil = now;
  }

  Round begin(long now) {
    unansweredRounds++;
    unansweredOnDetour++;
    Round round = new Round(now);
    open.add(round);
    return round;
  }

  void answered(Round round, NodeId hop, long now) {
    long took = now - round.sent;
    round.took.put(hop, took);
    unansweredRounds = 0;
    if (hop.equals(peer)) {
      answeredDirectly(round, took, now);
    } else if (hop.equals(present)) {
      detourTook = took;
      unansweredOnDetour = 0;
    }
  }

  private void answeredDirectly(Round round, long took, long now) {
    unreachable = false;
    refusedUntil = now;
    boolean good = took <= detourTook + GOOD_MARGIN;
    slowUntil = good ? now : now + MEMORY;
    if (good && round.sent - lastGood > 0) {
      goodSince = round.sent - lastGood > GOOD_GAP ? round.sent : goodSince;
      lastGood = round.sent;
    }
  }

  /// Notes that a direct probe has failed.
  void failedDirectly(boolean sent, boolean refused, long now) {
    unreachable = !sent;
    if (refused) {
      refusedUntil = now + MEMORY;
    }
  }

  /// Whether one node has turned the other away on the direct link, which no detour may undo.
  boolean isRefused(long now) {
    return refusedUntil - now > 0;
  }

  /// Whether the peer seems to be down, so that rounds may be rare.
  boolean isHopeless() {
    return unansweredRounds > UNANSWERED_ROUNDS_MAX;
  }

  boolean isSettled() {
    return score == 0 && present.equals(peer);
  }

  /// Forgets the rounds that are still open, when no more follow for now.
  void rest() {
    open.clear();
    unansweredRounds = 0;
  }

  /// The route that has last beaten the present one; the peer if there is none.
  NodeId challenger() {
    return challenger;
  }

  /// Whether the direct link's latest probes were answered in time.
  boolean isDirectGood(long now) {
    return now - lastGood <= GOOD_GAP + detourTook;
  }

  Detour.Cause cause(long now) {
    if (slowUntil - now > 0) {
      return Detour.Cause.SLOW;
    }
    return unreachable ? Detour.Cause.UNREACHABLE : Detour.Cause.SILENT;
  }

  /// Judges the rounds so far. The caller must carry out the change, if there is one.
  @Nullable Change decide(long now) {
    judge(now);
    Change change = change(now);
    if (change != null) {
      if (present.equals(peer)) {
        hold = relapseUntil - now > 0 ? Math.min(2 * hold, HOLD_MAX) : HOLD_MIN;
        goodSince = now;
        lastGood = now - GOOD_GAP;
      }
      relapseUntil = now + HOLD_MAX;
      present = change.hop;
      score = 0;
      unansweredOnDetour = 0;
      open.clear();
    }
    return change;
  }

  private @Nullable Change change(long now) {
    boolean isDirect = present.equals(peer);
    if (isRefused(now)) {
      score = 0;
      return isDirect ? null : new Change(peer, Reason.REFUSED);
    }
    if (score >= SCORE_MAX) {
      return new Change(challenger, Reason.OUTRUN);
    }
    if (isDirect) {
      return null;
    }
    if (unansweredOnDetour > UNANSWERED_ROUNDS_MAX) {
      return new Change(peer, Reason.ABANDONED);
    }
    return isDirectGood(now) && lastGood - goodSince >= hold
        ? new Change(peer, Reason.RECOVERED)
        : null;
  }

  private void judge(long now) {
    List<Round> undecided = new ArrayList<>();
    for (Round round : open) {
      Long own = round.took.get(present);
      long age = now - round.sent;
      Map.Entry<NodeId, Long> best = bestOther(round);
      if (best != null && (own == null ? age : own) > 2 * best.getValue() + MARGIN) {
        score += LOSS;
        challenger = best.getKey();
      } else if (own != null) {
        score = Math.max(0, score - 1);
        // The route works now, whatever has become of its earlier probes.
        undecided.clear();
      } else if (best == null && age > USEFUL) {
        score = Math.max(0, score - 1);
      } else {
        undecided.add(round);
      }
    }
    open.clear();
    open.addAll(undecided);
  }

  private Map.@Nullable Entry<NodeId, Long> bestOther(Round round) {
    return round.took.entrySet().stream()
        .filter(it -> !it.getKey().equals(present) && it.getValue() <= USEFUL)
        .min(Map.Entry.comparingByValue())
        .orElse(null);
  }
}
