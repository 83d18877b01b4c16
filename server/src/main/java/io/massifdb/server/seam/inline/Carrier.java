package io.massifdb.server.seam.inline;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Runs an event loop and the steps of its guests alternately, on one platform thread at a time.
/// Any of them that waits, the loop included, frees that thread for the others. Thread-safe.
final class Carrier {
  /// After this much work of guests, the loop writes their answers and reads again.
  private static final long TURN_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

  /// A step that has waited this long is better off on another processor.
  private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long NO_STEP = 0;

  private final Executor threads;
  private final Watchdog watchdog;
  private final Runnable wakeLoop;
  private final Queue<Guest.Step> ready = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Runnable> loopStep = new AtomicReference<>();

  /// The number of the running guest step. The thread that resets it drives the carrier from then
  /// on.
  private final AtomicLong running = new AtomicLong(NO_STEP);

  private volatile long steps;
  private volatile @Nullable Thread parked;
  private volatile boolean ended;

  /// Confined to the watchdog.
  private long stepsAtLastCheck;

  private boolean waitingAtLastCheck;

  /// A platform thread that knows which carrier it drives.
  static final class Driver extends Thread {
    private @Nullable Carrier carrier;

    Driver(Runnable body) {
      super(body, "event-loop");
      setDaemon(true);
    }
  }

  /// @param threads runs each task at once, on a [Driver]
  /// @param wakeLoop ends the loop's wait for its sockets
  Carrier(Executor threads, Watchdog watchdog, Runnable wakeLoop) {
    this.threads = threads;
    this.watchdog = watchdog;
    this.wakeLoop = wakeLoop;
  }

  /// The carrier that runs the caller, if any.
  static @Nullable Carrier current() {
    return JdkThreads.currentCarrier() instanceof Driver driver ? driver.carrier : null;
  }

  void start() {
    threads.execute(this::drive);
  }

  /// The executor of the loop's own virtual thread.
  void submitLoop(Runnable continuation) {
    loopStep.set(continuation);
    LockSupport.unpark(parked);
  }

  void submit(Guest.Step step) {
    ready.add(step);
    if (ended) {
      sendAllElsewhere();
      return;
    }
    wakeLoop.run();
    LockSupport.unpark(parked);
    watchdog.alert();
  }

  boolean hasReadySteps() {
    return !ready.isEmpty();
  }

  /// Marks the loop as ended. Its guests continue on other threads.
  void end() {
    ended = true;
    sendAllElsewhere();
  }

  boolean hasEnded() {
    return ended;
  }

  private void drive() {
    Driver driver = (Driver) Thread.currentThread();
    driver.carrier = this;
    try {
      while (!ended && runGuests()) {
        Runnable loop = loopStep.getAndSet(null);
        if (loop == null) {
          awaitWork();
        } else {
          loop.run();
        }
      }
    } finally {
      driver.carrier = null;
    }
  }

  /// False when another thread has taken over meanwhile.
  private boolean runGuests() {
    long turnBegan = System.nanoTime();
    long now = turnBegan;
    while (now - turnBegan < TURN_NANOS && !ready.isEmpty()) {
      // Set before the step leaves the queue, so that the watchdog always sees one or the other.
      long number = steps + 1;
      steps = number;
      running.set(number);
      Guest.Step step = ready.poll();
      if (step != null && now - step.readyNanos > BACKLOG_NANOS && !ready.isEmpty()) {
        step.runElsewhere();
      } else if (step != null) {
        now = step.runFrom(now);
      }
      if (!running.compareAndSet(number, NO_STEP)) {
        return false;
      }
    }
    return true;
  }

  /// The loop waits for something other than its sockets, such as a lock.
  private void awaitWork() {
    parked = Thread.currentThread();
    if (loopStep.get() == null && ready.isEmpty()) {
      LockSupport.park(this);
    }
    parked = null;
  }

  /// Moves the loop and the other guests off a thread that has been stuck since the last check.
  /// Returns whether guests have work, or had any since then.
  boolean check() {
    boolean waiting = !ready.isEmpty();
    long step = running.get();
    long begun = steps;
    boolean stuck = begun == stepsAtLastCheck;
    if (stuck && step != NO_STEP && running.compareAndSet(step, NO_STEP)) {
      takeOver(step);
    } else if (stuck && waiting && waitingAtLastCheck) {
      sendAllElsewhere();
    }
    stepsAtLastCheck = begun;
    waitingAtLastCheck = waiting;
    return waiting || step != NO_STEP || !stuck;
  }

  private void takeOver(long step) {
    try {
      // The others may be long as well; trying them here one by one would stall the loop again.
      sendAllElsewhere();
      start();
    } catch (OutOfMemoryError e) {
      running.set(step); // so that the next check tries again
      throw e;
    }
  }

  boolean isIdle() {
    return ready.isEmpty() && running.get() == NO_STEP;
  }

  private void sendAllElsewhere() {
    for (Guest.Step step = ready.poll(); step != null; step = ready.poll()) {
      step.runElsewhere();
    }
  }
}
