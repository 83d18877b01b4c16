package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the link to one peer. While the peer answers the node's ordinary pings, it sends
/// nothing. Once a ping is late, it probes the direct route and some detours in rounds, until
/// [RouteChoice] is content with the direct one again. Thread-safe.
final class LinkWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LinkWatch.class);
  private static final Duration ROUND = Duration.ofMillis(100);
  private static final Duration RARE_ROUND = Duration.ofMillis(500);

  /// A ping is late after this time and twice the last round trip, which counts up to the same.
  private static final long GRACE_NANOS = Duration.ofMillis(150).toNanos();

  /// How long the rounds go on after the last reason for doubt. The health checks ping a silent
  /// node at least every two seconds, so its rounds never pause, and become rare.
  private static final long DOUBT_NANOS = Duration.ofMillis(2_500).toNanos();

  /// How many members each round tries in turn, so that its cost does not grow with the cluster.
  private static final int CANDIDATES = 2;

  final Link link;
  private final NodeId peer;
  private final RelayParts node;
  private final ReentrantLock lock = new ReentrantLock();
  private final RouteChoice choice;
  private boolean probing;
  private long ownDoubtUntil;
  private long doubtUntil;
  private int turn;
  private volatile long roundTripNanos;
  private volatile @Nullable Detour detour;

  /// What one round decides under the lock, and carries out without it.
  private record Step(
      RouteChoice.@Nullable Change change,
      Detour.@Nullable Cause cause,
      RouteChoice.Round round,
      Set<NodeId> hops,
      boolean doubts,
      Duration pause) {}

  LinkWatch(NodeId peer, RelayParts node) {
    this.peer = peer;
    this.node = node;
    this.link = new Link(peer, node);
    this.ownDoubtUntil = node.clock().monotonicNanos();
    this.choice = new RouteChoice(peer, ownDoubtUntil);
  }

  @Nullable Detour detour() {
    return detour;
  }

  /// Follows a ping that has just been sent.
  void pinged(CompletableFuture<byte[]> answer) {
    if (!link.isDirect()) {
      return;
    }
    long sent = node.clock().monotonicNanos();
    var _ = answer.thenRun(() -> roundTripNanos = node.clock().monotonicNanos() - sent);
    node.schedule(
        Duration.ofNanos(GRACE_NANOS + 2 * Math.min(roundTripNanos, GRACE_NANOS)),
        () -> {
          if (!answer.isDone() || answer.isCompletedExceptionally()) {
            doubt(true);
          }
        });
  }

  /// Starts the rounds, or prolongs them.
  ///
  /// @param own false if only the peer has its doubts. Those are not sent back, or two nodes would
  ///   keep each other probing for ever
  void doubt(boolean own) {
    if (!node.mayProbe().getAsBoolean()) {
      return;
    }
    boolean starts;
    lock.lock();
    try {
      doubtUntil = node.clock().monotonicNanos() + DOUBT_NANOS;
      ownDoubtUntil = own ? doubtUntil : ownDoubtUntil;
      starts = !probing;
      probing = true;
    } finally {
      lock.unlock();
    }
    if (starts) {
      round();
    }
  }

  private void round() {
    List<NodeId> others = new ArrayList<>(node.members().get());
    boolean isMember = others.remove(peer);
    others.remove(node.self());
    List<NodeId> relays = isMember ? others : List.of();
    Step step;
    lock.lock();
    try {
      step = next(relays, node.clock().monotonicNanos());
      probing = step != null;
    } finally {
      lock.unlock();
    }
    if (step == null) {
      return;
    }
    try {
      if (step.change != null) {
        carryOut(step.change, step.cause);
      }
      note(step.cause);
      probe(step);
    } finally {
      node.schedule(step.pause, this::round);
    }
  }

  /// Returns null when the rounds are over.
  private @Nullable Step next(List<NodeId> relays, long now) {
    if (!node.mayProbe().getAsBoolean()
        || (choice.isSettled() && (relays.isEmpty() || doubtUntil - now <= 0))) {
      choice.rest();
      return null;
    }
    RouteChoice.Change change = choice.decide(now);
    Set<NodeId> hops = new TreeSet<>(Set.of(peer));
    boolean refused = choice.isRefused(now);
    if (!refused && !relays.isEmpty()) {
      hops.add(change == null ? link.route().hop() : change.hop());
      hops.add(choice.challenger());
      for (int i = 0; i < CANDIDATES; i++) {
        hops.add(relays.get(Math.floorMod(turn++, relays.size())));
      }
    }
    return new Step(
        change,
        change == null && choice.isDirectGood(now) ? null : choice.cause(now),
        choice.begin(now),
        hops,
        ownDoubtUntil - now > 0,
        refused || choice.isHopeless() ? RARE_ROUND : ROUND);
  }

  private void carryOut(RouteChoice.Change change, Detour.@Nullable Cause cause) {
    NodeId hop = change.hop();
    if (change.reason() == RouteChoice.Reason.RECOVERED) {
      link.take(hop);
    } else {
      link.flee(hop);
    }
    Detour before = detour;
    if (hop.equals(peer)) {
      detour = null;
      LOG.warn("the detour to node {} ends: {}", peer.value(), change.reason().text);
    } else if (before != null) {
      detour = new Detour(peer, hop, before.sinceMillis(), before.cause());
      LOG.warn("the detour to node {} now goes through node {}", peer.value(), hop.value());
    } else if (cause != null) {
      detour = new Detour(peer, hop, node.clock().wallMillis(), cause);
      LOG.warn(
          "the link to node {} has failed, and messages take a detour through node {}: cause={}",
          peer.value(),
          hop.value(),
          cause);
    }
  }

  /// A link that has recovered keeps the cause of its last failure until the detour ends.
  private void note(Detour.@Nullable Cause cause) {
    Detour known = detour;
    if (known != null && cause != null && cause != known.cause()) {
      detour = new Detour(peer, known.via(), known.sinceMillis(), cause);
    }
  }

  private void probe(Step step) {
    boolean isDirect = link.isDirect();
    byte[] probe =
        link.envelope(
                step.doubts || !isDirect ? Envelope.Kind.DOUBT : Envelope.Kind.PROBE,
                Channel.LINK_PROBE,
                isDirect ? 0 : link.route().number(),
                ProbeCalls.TIMEOUT)
            .around(new byte[0]);
    for (NodeId hop : step.hops) {
      var _ =
          node.probes()
              .call(hop, probe)
              .whenComplete((answer, failure) -> ended(step.round, hop, answer, failure));
    }
  }

  /// A third node answers with the peer's credentials, which must satisfy this node too.
  private void ended(
      RouteChoice.Round round, NodeId hop, byte @Nullable [] answer, @Nullable Throwable failure) {
    boolean isDirect = hop.equals(peer);
    boolean counts = answer != null && (isDirect || node.refusal(peer, answer) == null);
    lock.lock();
    try {
      long now = node.clock().monotonicNanos();
      if (counts) {
        choice.answered(round, hop, now);
      } else if (isDirect && failure instanceof TransportException lost) {
        choice.failedDirectly(lost.sent(), lost.refused(), now);
      }
    } finally {
      lock.unlock();
    }
  }
}
