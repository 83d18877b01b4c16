package io.massifdb.kvapi.admission;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shares one node's processors among statements, requests and background jobs. Virtual threads are
 * not preempted, so the sharing is cooperative:
 *
 * <ul>
 *   <li>Work starts at once on the calling thread, with one time slice of credit. A short statement
 *       ends within it and never takes a lock here.
 *   <li>Work that has used its credit is long. At its next {@link Work#checkpoint} it queues for a
 *       slot, computes for one more slice, and queues again. {@link Priority} orders the queue.
 *   <li>Each slot comes with a carrier thread of its own ({@link Scheduler#addCarriers}). So what
 *       is never admitted (Raft, leases, the oracle, heartbeats, cancel requests, health checks)
 *       finds a carrier however much long work there is.
 *   <li>A statement that turns long while the queue is full is refused. One that has had a slot is
 *       never refused.
 * </ul>
 *
 * Thread-safe.
 */
public final class Admission implements AutoCloseable {
  /** A part of long work starts with this fraction of a slice: enough for a lookup by key. */
  private static final int LONG_WORK_CREDIT_DIVISOR = 10;

  private final Clock clock;
  private final Scheduler scheduler;
  private final SlotQueue queue;
  private final long sliceNanos;
  private final Duration stepCost;
  private final boolean simulatesCost;
  private final AtomicBoolean probing = new AtomicBoolean();
  private volatile long probeStartNanos;
  private volatile long probeDelayNanos;

  public Admission(AdmissionSettings settings, Clock clock, Scheduler scheduler) {
    this.clock = clock;
    this.scheduler = scheduler;
    this.queue = new SlotQueue(settings, clock, scheduler);
    this.sliceNanos = settings.slice().toNanos();
    this.stepCost = settings.stepCost();
    this.simulatesCost = stepCost.isPositive();
    this.probeStartNanos = clock.monotonicNanos();
  }

  /** The calling thread runs a client's statement until it closes the result. */
  public Work beginStatement(StopSignal stop) {
    return new Work(this, false, new AtomicLong(), stop, true);
  }

  /** The calling thread runs a background job, or a part of a statement that began elsewhere. */
  public Work begin(Priority priority, StopSignal stop) {
    return new Work(this, priority.background(), new AtomicLong(priority.usedNanos()), stop, false);
  }

  /**
   * Also starts a thread to measure the stall, which the next call reports. Call it regularly, from
   * a platform thread or a timer: a virtual thread would be stalled itself.
   */
  public Load load() {
    long now = clock.monotonicNanos();
    if (!probing.compareAndSet(false, true)) {
      return queue.load(Duration.ofNanos(Math.max(0, now - probeStartNanos)));
    }
    Duration lastDelay = Duration.ofNanos(probeDelayNanos);
    probeStartNanos = now;
    scheduler.spawn(
        "stall probe",
        () -> {
          probeDelayNanos = clock.monotonicNanos() - now;
          probing.set(false);
        });
    return queue.load(lastDelay);
  }

  @Override
  public void close() {
    queue.close();
  }

  long firstCreditNanos(Priority priority) {
    boolean isLong = priority.background() || priority.usedNanos() >= sliceNanos;
    return isLong ? sliceNanos / LONG_WORK_CREDIT_DIVISOR : sliceNanos;
  }

  SlotQueue queue() {
    return queue;
  }

  long sliceNanos() {
    return sliceNanos;
  }

  long nowNanos() {
    return clock.monotonicNanos();
  }

  boolean simulatesCost() {
    return simulatesCost;
  }

  void sleepOneStep() {
    try {
      clock.sleep(stepCost);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
