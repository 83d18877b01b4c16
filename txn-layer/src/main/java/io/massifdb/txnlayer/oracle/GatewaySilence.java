package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Tells the oracle which gateways are silent, so that they no longer rely on its last answer
/// ([OracleContact]) and may be evicted (R13). Thread-safe.
final class GatewaySilence {
  private final Clock clock;
  private final EvictionTiming timing;
  private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
  private final AtomicLong listeningSinceNanos;
  private volatile long lastRequestNanos;
  private volatile long term = -1;

  /// @param nanos when the round's first request arrived
  private record Heard(long round, long nanos) {}

  GatewaySilence(Clock clock, EvictionTiming timing) {
    this.clock = clock;
    this.timing = timing;
    this.lastRequestNanos = clock.monotonicNanos();
    this.listeningSinceNanos = new AtomicLong(clock.monotonicNanos());
  }

  /// Must be called before the request gets a timestamp. A gateway that sends but receives nothing
  /// repeats its round, and counts as silent.
  void heard(NodeId gateway, long round) {
    long now = clock.monotonicNanos();
    if (now - lastRequestNanos > timing.silence().toNanos() / 2) {
      // Not even this node has called, so it was probably paused itself.
      listenFrom(now);
    }
    lastRequestNanos = now;
    heard.compute(
        gateway,
        (_, last) ->
            last != null && last.round() == round
                ? last
                : new Heard(round, clock.monotonicNanos()));
  }

  /// Must be called by one thread at a time, before the oracle issues timestamps in the term. Any
  /// gateway may still rely on an answer of the previous leader.
  void leadsIn(long currentTerm) {
    if (term != currentTerm) {
      listenFrom(clock.monotonicNanos());
      term = currentTerm;
    }
  }

  private void listenFrom(long nanos) {
    listeningSinceNanos.accumulateAndGet(nanos, Math::max);
  }

  boolean isSilent(NodeId gateway) {
    long now = clock.monotonicNanos();
    Heard last = heard.get(gateway);
    return now - listeningSinceNanos.get() >= timing.promise().toNanos()
        && (last == null || now - last.nanos() >= timing.silence().toNanos());
  }
}
