package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Sends probes over one link. A connection that has brought no answer for a while is replaced
/// first: it may be half open, wait for TCP's backoff, or carry a certificate that has expired
/// since. Thread-safe.
final class ProbeCalls {
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Transport direct;
  private final Clock clock;

  /// When each connection was last answered or replaced.
  private final Map<NodeId, Long> freshNanos = new ConcurrentHashMap<>();

  ProbeCalls(Transport direct, Clock clock) {
    this.direct = direct;
    this.clock = clock;
  }

  CompletableFuture<byte[]> call(NodeId to, byte[] probe) {
    long now = clock.monotonicNanos();
    Long fresh = freshNanos.putIfAbsent(to, now);
    if (fresh != null && now - fresh > TIMEOUT.toNanos() && freshNanos.replace(to, fresh, now)) {
      direct.connections().drop(to, Transport.Lane.PROBE);
    }
    CompletableFuture<byte[]> answer =
        direct.call(to, Transport.Channel.LINK_PROBE, probe, TIMEOUT);
    var _ = answer.thenRun(() -> freshNanos.put(to, clock.monotonicNanos()));
    return answer;
  }
}
