package io.massifdb.kvapi.admission;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What one thread does for a statement, a request or a background job. The static methods find it
 * through the calling thread, and do nothing on a thread that runs no admitted work.
 *
 * <p>Confined to its thread, except for what {@link SlotQueue} reads under its lock.
 */
public final class Work implements AutoCloseable {
  private static final ThreadLocal<@Nullable Work> CURRENT = new ThreadLocal<>();
  private static final Scope NOTHING = () -> {};

  /** Checkpoints that follow each other faster than this skip most readings of the clock. */
  private static final long DENSE_NANOS = 20_000;

  private static final int SKIPS_MAX = 15;

  private final Admission admission;
  private final boolean background;
  private final AtomicLong usedNanos;
  private final @Nullable Work outer;
  private final SlotQueue.Ticket ticket = new SlotQueue.Ticket();
  private StopSignal stop;
  private boolean refusable;
  private boolean tookSlot;
  private int critical;
  private long creditNanos;
  private boolean timing;
  private long readNanos;
  private int skips;
  private int skipsLeft;

  /** Ends what a static method began. */
  public interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  Work(
      Admission admission,
      boolean background,
      AtomicLong usedNanos,
      StopSignal stop,
      boolean refusable) {
    this.admission = admission;
    this.background = background;
    this.usedNanos = usedNanos;
    this.stop = stop;
    this.refusable = refusable;
    this.creditNanos = admission.firstCreditNanos(ownPriority());
    this.outer = CURRENT.get();
    if (outer != null) {
      outer.pause();
    }
    CURRENT.set(this);
  }

  /**
   * Gives way to other work when the time slice is used up, and throws when the work is cancelled,
   * timed out or refused. Call it at least every millisecond or so; a call takes nanoseconds. It
   * may block, so hold no lock that others need, or use {@link #critical}.
   */
  public static void checkpoint() {
    Work work = CURRENT.get();
    if (work != null) {
      work.throwIfStopped();
      work.advance(true);
    }
  }

  /** As {@link #checkpoint}, but never throws: for code that must run to its end. */
  public static void giveWay() {
    Work work = CURRENT.get();
    if (work != null) {
      work.advance(false);
    }
  }

  /**
   * A {@link #checkpoint} that takes time in the simulation. The number of calls must follow from
   * the seed alone, not from what the JVM has cached.
   */
  public static void step() {
    Work work = CURRENT.get();
    if (work != null) {
      if (work.admission.simulatesCost()) {
        work.simulateCost();
      }
      work.throwIfStopped();
      work.advance(true);
    }
  }

  /**
   * Until the scope is closed, checkpoints do not wait: the thread holds a latch or a lock that
   * more urgent work may need. They still count the time, and still throw.
   */
  public static Scope critical() {
    Work work = CURRENT.get();
    if (work == null) {
      return NOTHING;
    }
    work.critical++;
    return () -> work.critical--;
  }

  /** Until the scope is closed, checkpoints throw for this signal alone, and refuse nothing. */
  public static Scope stoppedOnlyBy(StopSignal signal) {
    Work work = CURRENT.get();
    if (work == null) {
      return NOTHING;
    }
    StopSignal before = work.stop;
    boolean refusableBefore = work.refusable;
    work.stop = signal;
    work.refusable = false;
    return () -> {
      work.stop = before;
      work.refusable = refusableBefore;
    };
  }

  /** The thread is about to block: others may have its slot, and the wait is not charged to it. */
  public static void aboutToWait() {
    Work work = CURRENT.get();
    if (work != null) {
      work.pause();
    }
  }

  /**
   * Wraps a task that another thread will run for the current work. It shares the work's priority
   * and gives way like it, but its checkpoints never throw.
   */
  public static Runnable inherit(Runnable task) {
    Work work = CURRENT.get();
    if (work == null) {
      return task;
    }
    return () -> {
      try (Work _ =
          new Work(work.admission, work.background, work.usedNanos, StopSignal.NEVER, false)) {
        task.run();
      }
    };
  }

  /** Of the current work; null outside of admitted work, which never queues. */
  public static @Nullable Priority priority() {
    Work work = CURRENT.get();
    return work == null ? null : work.ownPriority();
  }

  private Priority ownPriority() {
    return new Priority(background, usedNanos.get());
  }

  private void throwIfStopped() {
    RuntimeException reason = stop.reason();
    if (reason != null) {
      throw reason;
    }
  }

  private void advance(boolean mayThrow) {
    if (skipsLeft > 0) {
      skipsLeft--;
      return;
    }
    charge();
    if (creditNanos <= 0 && critical == 0) {
      nextSlice(mayThrow);
    }
  }

  /**
   * The JVM keeps no processor time for virtual threads, so this charges the time since the last
   * reading. A gap longer than a slice is more likely an unannounced wait and counts as one slice.
   */
  private void charge() {
    long now = admission.nowNanos();
    long gap = timing ? Math.min(now - readNanos, admission.sliceNanos()) : 0;
    boolean dense = timing && gap < DENSE_NANOS * (skips + 1) && !admission.simulatesCost();
    skips = dense ? Math.min(skips * 2 + 1, SKIPS_MAX) : 0;
    skipsLeft = skips;
    timing = true;
    readNanos = now;
    creditNanos -= gap;
    usedNanos.addAndGet(gap);
  }

  private void nextSlice(boolean mayThrow) {
    boolean mayRefuse = mayThrow && refusable && !tookSlot;
    if (admission
        .queue()
        .acquire(ticket, ownPriority(), mayThrow ? stop : StopSignal.NEVER, mayRefuse)) {
      tookSlot = true;
    }
    creditNanos = admission.sliceNanos();
    readNanos = admission.nowNanos();
    if (mayThrow) {
      throwIfStopped();
    }
  }

  private void simulateCost() {
    charge();
    ticket.simulatingCost = true;
    admission.sleepOneStep();
    ticket.simulatingCost = false;
  }

  /** The rest of the slice stays with the work, so that frequent short waits cost it no turns. */
  private void pause() {
    if (timing) {
      charge();
      timing = false;
      skips = 0;
      skipsLeft = 0;
    }
    admission.queue().release(ticket);
  }

  @Override
  public void close() {
    admission.queue().release(ticket);
    if (!background && usedNanos.get() < admission.sliceNanos()) {
      admission.queue().noteShortWork();
    }
    CURRENT.set(outer);
  }
}
