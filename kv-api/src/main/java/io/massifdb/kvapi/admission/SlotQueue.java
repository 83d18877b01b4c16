package io.massifdb.kvapi.admission;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// The slots in which long tasks compute, and the tasks that wait for one. While a slot is in use,
/// a timer takes slots back from tasks that block or overrun, and wakes waiting tasks that were
/// stopped. Thread-safe.
final class SlotQueue {
  /// One slot stays unused for this long after short work was seen.
  private static final long RESERVE_NANOS = 1_000_000_000;

  /// A task that reaches no checkpoint for this many slices no longer holds up the queue.
  private static final int OVERRUN_SLICES = 20;

  /// The timer stops and the extra carriers are removed after this many slices without long work.
  private static final int IDLE_TICKS = 20;

  private final AdmissionSettings settings;
  private final Clock clock;
  private final Scheduler scheduler;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Ticket> running = new ArrayList<>();
  private final LevelQueue<Ticket> waiting = new LevelQueue<>();
  private volatile boolean shortWorkSeen;
  private long reservedUntilNanos;
  private boolean ticking;
  private int idleTicks;
  private boolean closed;
  private long waits;
  private long refusals;

  /// One thread's entry in the queue. The queue's lock guards the fields that are not volatile.
  static final class Ticket {
    private final Thread thread = Thread.currentThread();
    private volatile boolean holdsSlot;
    private volatile boolean queued;
    private StopSignal stop = StopSignal.NEVER;
    private long grantedNanos;

    /// Granted a slot, but not yet running again.
    private volatile boolean waking;

    /// The thread sleeps to simulate computing, so it does not count as blocked.
    volatile boolean simulatingCost;

    boolean holdsSlot() {
      return holdsSlot;
    }

    boolean isQueued() {
      return queued;
    }
  }

  SlotQueue(AdmissionSettings settings, Clock clock, Scheduler scheduler) {
    this.settings = settings;
    this.clock = clock;
    this.scheduler = scheduler;
    this.reservedUntilNanos = clock.monotonicNanos();
  }

  /// Gives up the ticket's slot, if it has one, and waits for the next. Returns without a slot when
  /// the thread is interrupted, the signal says stop or the node closes. Throws the signal's
  /// refusal when `mayRefuse` is set and the queue is full.
  void acquire(Ticket ticket, Level level, StopSignal stop, boolean mayRefuse) {
    enqueue(ticket, level, stop, mayRefuse);
    while (ticket.queued && !Thread.currentThread().isInterrupted()) {
      LockSupport.park(this);
    }
    if (ticket.queued) {
      leave(ticket);
    }
    ticket.waking = false;
  }

  private void enqueue(Ticket ticket, Level level, StopSignal stop, boolean mayRefuse) {
    boolean firstLongWork;
    lock.lock();
    try {
      if (closed) {
        return;
      }
      long now = clock.monotonicNanos();
      // A task keeps its slot if no other task is waiting.
      boolean keepsSlot = ticket.holdsSlot && waiting.size() == 0;
      RuntimeException refusal =
          mayRefuse && !keepsSlot && isFull(now) ? stop.refusal(waiting.size()) : null;
      if (refusal != null) {
        refusals++;
        throw refusal;
      }
      vacate(ticket);
      ticket.stop = stop;
      ticket.queued = true;
      ticket.waking = true;
      waiting.add(level, ticket);
      grant(now);
      if (ticket.queued) {
        waits++;
      }
      idleTicks = 0;
      firstLongWork = !ticking;
      ticking = true;
    } finally {
      lock.unlock();
    }
    if (firstLongWork) {
      scheduler.addCarriers(settings.slots());
      var _ = clock.schedule(settings.slice(), this::tick);
    }
  }

  private void leave(Ticket ticket) {
    lock.lock();
    try {
      var _ = waiting.removeAll(ticket::equals);
      ticket.queued = false;
    } finally {
      lock.unlock();
    }
  }

  /// Takes no lock when the ticket has no slot.
  void release(Ticket ticket) {
    if (!ticket.holdsSlot) {
      return;
    }
    lock.lock();
    try {
      vacate(ticket);
      grant(clock.monotonicNanos());
    } finally {
      lock.unlock();
    }
  }

  /// Writes only when the flag changes, so that short statements share no hot cache line.
  void noteShortWork() {
    if (!shortWorkSeen) {
      shortWorkSeen = true;
    }
  }

  private void vacate(Ticket ticket) {
    running.remove(ticket);
    ticket.holdsSlot = false;
  }

  private boolean isFull(long now) {
    return waiting.size() >= settings.queueLimit() && running.size() >= usableSlots(now);
  }

  private int usableSlots(long now) {
    // Without the timer nobody clears the flag, so it may be arbitrarily old.
    if (shortWorkSeen) {
      shortWorkSeen = false;
      reservedUntilNanos = ticking ? now + RESERVE_NANOS : now;
    }
    boolean reserved = reservedUntilNanos - now > 0;
    return Math.max(1, settings.slots() - (reserved ? 1 : 0));
  }

  private void grant(long now) {
    int slots = usableSlots(now);
    while (running.size() < slots && waiting.size() > 0) {
      Ticket next = waiting.next();
      running.add(next);
      next.grantedNanos = now;
      next.holdsSlot = true;
      wake(next);
    }
  }

  private static void wake(Ticket ticket) {
    ticket.queued = false;
    if (!ticket.thread.equals(Thread.currentThread())) {
      LockSupport.unpark(ticket.thread);
    }
  }

  private void tick() {
    lock.lock();
    try {
      if (closed) {
        return;
      }
      long now = clock.monotonicNanos();
      for (Ticket ticket : List.copyOf(running)) {
        if (hasLeftItsSlot(ticket, now)) {
          vacate(ticket);
        }
      }
      wakeStopped();
      grant(now);
      idleTicks = running.isEmpty() ? idleTicks + 1 : 0;
      if (idleTicks < IDLE_TICKS) {
        var _ = clock.schedule(settings.slice(), this::tick);
        return;
      }
      ticking = false;
    } finally {
      lock.unlock();
    }
    scheduler.addCarriers(-settings.slots());
  }

  private boolean hasLeftItsSlot(Ticket ticket, long now) {
    boolean blocked =
        !ticket.waking
            && !ticket.simulatingCost
            && ticket.thread.getState() != Thread.State.RUNNABLE;
    return blocked || now - ticket.grantedNanos > OVERRUN_SLICES * settings.slice().toNanos();
  }

  private void wakeStopped() {
    waiting.removeAll(ticket -> closed || ticket.stop.reason() != null).forEach(SlotQueue::wake);
  }

  Load load(Duration stall) {
    lock.lock();
    try {
      boolean full = isFull(clock.monotonicNanos());
      return new Load(running.size(), waiting.size(), full, waits, refusals, stall);
    } finally {
      lock.unlock();
    }
  }

  /// Wakes all waiting tasks. No task is queued afterwards.
  void close() {
    boolean hadCarriers;
    lock.lock();
    try {
      hadCarriers = ticking && !closed;
      closed = true;
      wakeStopped();
    } finally {
      lock.unlock();
    }
    if (hadCarriers) {
      scheduler.addCarriers(-settings.slots());
    }
  }
}
