package io.massifdb.cluster.membership;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why a node cannot join through an address: once for each reason that lasts. */
final class JoinLog {
  private static final Logger LOG = LoggerFactory.getLogger(JoinLog.class);

  /** Nodes that are started together miss each other at first. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private record Failure(String reason, long sinceNanos, boolean logged) {}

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
    Failure last = failures.get(address);
    if (last == null) {
      failures.put(address, new Failure(reason, now, false));
    } else if (now - last.sinceNanos >= PATIENCE.toNanos()
        && !(last.logged && last.reason.equals(reason))) {
      LOG.warn("cannot join yet: {}", reason);
      failures.put(address, new Failure(reason, now, true));
    }
  }
}
