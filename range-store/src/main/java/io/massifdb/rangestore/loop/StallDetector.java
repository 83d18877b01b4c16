package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.rangestore.log.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Notices that a store cannot serve although its Raft loop ticks: no request thread gets to run,
/// or one write to the log or the engine does not return.
///
/// A stall is one step that does not end. A long queue of steps that do end is load, and is never a
/// stall. Time is counted in ticks, so a pause of the whole process does not count either.
///
/// Confined to the loop's thread, except [#cause].
final class StallDetector {
  private static final Logger LOG = LoggerFactory.getLogger(StallDetector.class);

  /// An apply step may flush the engine or install a snapshot, so it gets more time.
  private static final int APPLY_FACTOR = 3;

  private static final class Watch {
    final String cause;
    final LongSupplier step;
    final long limitTicks;
    long seen = Steps.IDLE;
    long ageTicks;

    Watch(String cause, LongSupplier step, long limitTicks) {
      this.cause = cause;
      this.step = step;
      this.limitTicks = limitTicks;
    }

    void tick() {
      long now = step.getAsLong();
      ageTicks = now != Steps.IDLE && now == seen ? ageTicks + 1 : 0;
      seen = now;
    }
  }

  private final Scheduler scheduler;
  private final long limitTicks;
  private final int probeTicks;
  private final List<Watch> watches = new ArrayList<>();

  /// The tick at which the probe thread that has not run yet was started.
  private volatile long probe = Steps.IDLE;

  private long calmTicks;
  private volatile @Nullable String cause;

  StallDetector(LoopSettings settings, Scheduler scheduler, Steps log) {
    this.scheduler = scheduler;
    this.limitTicks = Math.max(2, settings.lease().stallLimit().dividedBy(settings.tick()));
    this.probeTicks = settings.electionTicks();
    watches.add(new Watch("its request threads do not run", () -> probe, limitTicks));
    watches.add(new Watch("a write to its Raft log does not return", log::current, limitTicks));
  }

  void watch(ApplyWorker worker) {
    watches.add(
        new Watch(
            "a write to its storage engine does not return",
            worker.steps()::current,
            APPLY_FACTOR * limitTicks));
  }

  /// Why the store is stalled; null if it is not. Any thread.
  @Nullable String cause() {
    return cause;
  }

  boolean isStalled() {
    return cause != null;
  }

  void tick(long ticks) {
    if (ticks % probeTicks == 0 && probe == Steps.IDLE) {
      probe = ticks;
      scheduler.spawn("stall probe", () -> probe = Steps.IDLE);
    }
    calmTicks++;
    for (Watch watch : watches) {
      watch.tick();
      if (watch.ageTicks >= watch.limitTicks / 2) {
        calmTicks = 0;
      }
      if (watch.ageTicks >= watch.limitTicks && cause == null) {
        cause = watch.cause;
        LOG.warn("this node is stalled and gives up its leases: {}", watch.cause);
      }
    }
    // A disk that keeps stalling does not get the leases back between two stalls.
    if (cause != null && calmTicks >= limitTicks) {
      cause = null;
      LOG.warn("this node is no longer stalled");
    }
  }
}
