package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// What a node has learned from the oracle's answers: which gateways are evicted, and for how long
/// it cannot be evicted itself (R13).
///
/// The requests between two answers form a round, which is named by the time of its first one. The
/// oracle hears a round no earlier than that ([GatewaySilence]). Thread-safe.
final class OracleContact {
  private static final long NO_ROUND = Long.MIN_VALUE;

  private final NodeId self;
  private final Clock clock;
  private final EvictionTiming timing;
  private final AtomicLong openRound = new AtomicLong(NO_ROUND);
  private final AtomicLong answeredRound;
  private final ReentrantLock learning = new ReentrantLock();

  /// An entry is never dropped, since a thread may still hold a timestamp that it concerns.
  private volatile Evictions known = Evictions.NONE;

  private volatile Consumer<Eviction> ownEviction = _ -> {};

  OracleContact(NodeId self, Clock clock, EvictionTiming timing) {
    this.self = self;
    this.clock = clock;
    this.timing = timing;
    this.answeredRound = new AtomicLong(clock.monotonicNanos() - timing.trust().toNanos());
  }

  void whenEvicted(Consumer<Eviction> listener) {
    ownEviction = listener;
  }

  /// Returns the round of a request that is about to be sent.
  long round() {
    long now = clock.monotonicNanos();
    long open = openRound.compareAndExchange(NO_ROUND, now);
    return open == NO_ROUND ? now : open;
  }

  /// The answer's evictions must be learned first.
  void answered(long round) {
    openRound.compareAndSet(round, NO_ROUND);
    answeredRound.accumulateAndGet(round, Math::max);
  }

  /// Must be called before anyone gets a timestamp of the answer that named these evictions.
  void learn(Evictions named) {
    for (int i = 0; i < named.all().size(); i++) {
      if (!known.include(named.all().get(i))) {
        add(named.all().get(i));
      }
    }
  }

  /// The listener runs first, so that a thread which finds the eviction known may go on at once.
  private void add(Eviction eviction) {
    learning.lock();
    try {
      if (eviction.gateway().equals(self)) {
        ownEviction.accept(eviction);
      }
      known = known.with(eviction);
    } finally {
      learning.unlock();
    }
  }

  Evictions known() {
    return known;
  }

  boolean isTrusted() {
    return ageNanos() < timing.trust().toNanos();
  }

  boolean isCallDue() {
    return ageNanos() >= timing.callInterval().toNanos();
  }

  private long ageNanos() {
    return clock.monotonicNanos() - answeredRound.get();
  }
}
