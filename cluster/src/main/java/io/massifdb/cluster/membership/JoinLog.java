package io.massifdb.cluster.membership;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs why a node cannot join through an address: each reason once, if the failure lasts.
final class JoinLog {
  private static final Logger LOG = LoggerFactory.getLogger(JoinLog.class);

  /// Nodes that are started together miss each other at first.
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private record Failure(long sinceNanos, Set<String> logged) {}

  private final Clock clock;
  private final Map<String, Failure> failures = new HashMap<>();

  JoinLog(Clock clock) {
    this.clock = clock;
  }

  void note(String address, ClusterReply reply) {
    if (!(reply instanceof ClusterReply.Refused(String reason))) {
      failures.remove(address);
      return;
    }
    long now = clock.monotonicNanos();
    Failure failure = failures.computeIfAbsent(address, _ -> new Failure(now, new HashSet<>()));
    if (now - failure.sinceNanos >= PATIENCE.toNanos() && failure.logged.add(reason)) {
      LOG.warn("cannot join yet: {}", reason);
    }
  }
}
