package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport.Lane;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/// The routes on which one origin's messages reach this node. Once a message of a newer route has
/// arrived in a lane, those of older routes are dropped there, so the lane keeps its order.
///
/// Direct messages carry no route. They count as older from the first sign of a detour until the
/// origin announces its return in their lane. Thread-safe.
final class Arrivals {
  /// The origin renews its admission with each probe.
  private static final long ADMISSION_NANOS = Duration.ofSeconds(3).toNanos();

  /// Direct messages are taken again when the detour has been quiet for this long, because the
  /// origin may have restarted, or its announcement may be lost.
  private static final long QUIET_NANOS = Duration.ofSeconds(1).toNanos();

  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<NodeId, Long> admittedUntil = new HashMap<>();
  private final Map<Lane, Integer> newestRoute = new EnumMap<>(Lane.class);
  private final Set<Lane> diverted = EnumSet.noneOf(Lane.class);
  private long life;
  private long divertedUntil;

  /// Spares direct messages the lock while no lane is diverted.
  private volatile boolean undisturbed = true;

  Arrivals(Clock clock) {
    this.clock = clock;
  }

  /// Opens the way through `via`, after this node has accepted the credentials in a probe.
  void admit(NodeId via, Envelope probe) {
    lock.lock();
    try {
      if (probe.life() != life) {
        life = probe.life();
        admittedUntil.clear();
        newestRoute.clear();
        diverted.clear();
      }
      admittedUntil.put(via, clock.monotonicNanos() + ADMISSION_NANOS);
      if (probe.route() != 0) {
        Envelope.LANES.forEach(lane -> divert(lane, probe.route()));
      }
    } finally {
      lock.unlock();
    }
  }

  boolean isAdmitted(NodeId via, Envelope envelope) {
    lock.lock();
    try {
      Long until = admittedUntil.get(via);
      return envelope.life() == life && until != null && until - clock.monotonicNanos() > 0;
    } finally {
      lock.unlock();
    }
  }

  boolean takesRelayed(Envelope envelope) {
    lock.lock();
    try {
      return divert(envelope.channel().lane(), envelope.route());
    } finally {
      lock.unlock();
    }
  }

  private boolean divert(Lane lane, int route) {
    if (route < newestRoute.getOrDefault(lane, 0)) {
      return false;
    }
    newestRoute.put(lane, route);
    diverted.add(lane);
    divertedUntil = clock.monotonicNanos() + QUIET_NANOS;
    undisturbed = false;
    return true;
  }

  boolean takesDirect(Lane lane) {
    if (undisturbed) {
      return true;
    }
    lock.lock();
    try {
      if (divertedUntil - clock.monotonicNanos() <= 0) {
        diverted.clear();
      }
      undisturbed = diverted.isEmpty();
      return !diverted.contains(lane);
    } finally {
      lock.unlock();
    }
  }

  void returned(Envelope notice) {
    Lane lane = notice.channel().lane();
    lock.lock();
    try {
      if (notice.life() == life && notice.route() > newestRoute.getOrDefault(lane, 0)) {
        newestRoute.put(lane, notice.route());
        diverted.remove(lane);
      }
    } finally {
      lock.unlock();
    }
  }
}
