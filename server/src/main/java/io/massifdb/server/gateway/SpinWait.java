package io.massifdb.server.gateway;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session on its processor for a moment after an answer, when it is the only busy one of
 * its node and its client asks again at once, as scripts, migrations and test suites do. Falling
 * asleep and being woken, often on another processor, costs as much as planning a small query.
 *
 * <p>One for each connection, confined to its thread. At most one session of a node spins, never
 * for longer than {@link #SPIN_NANOS}, and not while its client mostly takes longer than that.
 */
final class SpinWait {
  private static final long SPIN_NANOS = 200_000;

  /** Quick requests in a row, with no other session's between them, before it begins. */
  private static final int STREAK_MIN = 8;

  private static final int STREAK_MAX = 16;

  private final AtomicReference<@Nullable SpinWait> lastBusy;
  private final LongSupplier nanos;
  private long answeredNanos;
  private int streak;

  /**
   * @param lastBusy shared by the sessions of a node
   */
  SpinWait(AtomicReference<@Nullable SpinWait> lastBusy, LongSupplier nanos) {
    this.lastBusy = lastBusy;
    this.nanos = nanos;
  }

  /** After an answer; returns when a request has come, or it is time to sleep. */
  void await(BooleanSupplier arrived) {
    answeredNanos = nanos.getAsLong();
    while (streak >= STREAK_MIN && !arrived.getAsBoolean() && isAlone() && isSoon()) {
      Thread.onSpinWait();
    }
  }

  /** A request has come. */
  void asked() {
    if (isAlone()) {
      streak = Math.clamp(streak + (isSoon() ? 1 : -2), 0, STREAK_MAX);
    } else {
      streak = 0;
      lastBusy.set(this);
    }
  }

  private boolean isAlone() {
    return equals(lastBusy.get());
  }

  private boolean isSoon() {
    return nanos.getAsLong() - answeredNanos < SPIN_NANOS;
  }
}
