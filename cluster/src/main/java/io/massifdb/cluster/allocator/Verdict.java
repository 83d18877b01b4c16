package io.massifdb.cluster.allocator;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A conclusion from noisy measurements, which stops changing while their cause stays the same.
///
/// A rate near a threshold crosses it again and again, and sooner or later for any fixed time. So
/// another value must be proposed without a break for as long as the matter had been in doubt
/// before. Doubt begins with a narrow result or another proposal, and ends after a time with
/// neither. Evidence that noise cannot explain needs only a second round.
///
/// Confined to the allocator's thread.
final class Verdict<T> {
  /// The least patience that still takes a second round.
  static final Duration NEXT_ROUND = Duration.ofNanos(1);

  /// Doubt delays a change by at most this, so a load that creeps over a threshold is noticed. The
  /// limit doubles with each change during the same doubt.
  private static final long PATIENCE_MAX_NANOS = Duration.ofMinutes(2).toNanos();

  private static final int DOUBLINGS_MAX = 10;

  /// A proposal that was withdrawn shows how long noise can last. The next must last this many
  /// times as long, whatever that limit says.
  private static final int TIMES_WITHDRAWN = 5;

  private final long calmNanos;
  private T value;
  private @Nullable T dissent;
  private long dissentSinceNanos;
  private boolean inDoubt;
  private long doubtSinceNanos;
  private long doubtedNanos;
  private long withdrawnNanos;
  private int changes;

  Verdict(T first) {
    this(first, Duration.ofMinutes(1));
  }

  /// @param calm doubt ends after this time without a reason for it
  Verdict(T first, Duration calm) {
    this.value = first;
    this.calmNanos = calm.toNanos();
  }

  T value() {
    return value;
  }

  /// Changes the value for a reason that involves no measurement, or that moves nothing.
  void set(T other) {
    value = other;
    dissent = null;
  }

  /// Takes the result of one round, and returns the value that holds after it.
  ///
  /// @param isClear whether the measurement lies far from the threshold
  /// @param least how long a proposal that is not clear must last, even without earlier doubt
  T weigh(T proposal, boolean isClear, Duration least, long nowNanos) {
    boolean agrees = proposal.equals(value);
    if (dissent != null && !proposal.equals(dissent)) {
      withdrawnNanos = Math.max(withdrawnNanos, doubtedNanos - dissentSinceNanos);
    }
    noteDoubt(!agrees || !isClear, nowNanos);
    if (agrees) {
      dissent = null;
      return value;
    }
    boolean isRepeated = proposal.equals(dissent);
    if (!isRepeated) {
      dissent = proposal;
      dissentSinceNanos = nowNanos;
    }
    long limit = Math.max(PATIENCE_MAX_NANOS << changes, TIMES_WITHDRAWN * withdrawnNanos);
    long earlierDoubt = Math.min(dissentSinceNanos - doubtSinceNanos, limit);
    if ((isClear && isRepeated)
        || nowNanos - dissentSinceNanos >= Math.max(least.toNanos(), earlierDoubt)) {
      changes = Math.min(changes + 1, DOUBLINGS_MAX);
      set(proposal);
    }
    return value;
  }

  private void noteDoubt(boolean doubts, long nowNanos) {
    if (inDoubt && nowNanos - doubtedNanos > calmNanos) {
      inDoubt = false;
      withdrawnNanos = 0;
      changes = 0;
    }
    if (doubts) {
      doubtSinceNanos = inDoubt ? doubtSinceNanos : nowNanos;
      doubtedNanos = nowNanos;
      inDoubt = true;
    }
  }
}
