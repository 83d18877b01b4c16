package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// Issues timestamps from a window whose end is durable. A new term starts at the durable end of
/// the previous one. The class does no I/O: time is a parameter, [Allocation.WindowNeeded] asks for
/// a longer window, and [#grant] supplies it.
///
/// Invariants:
///
/// - Timestamps strictly increase across all terms.
/// - No timestamp at or above the durable end is issued.
/// - Nothing is issued in a term before an end was made durable in that term.
/// - No timestamp has a counter of all ones, which is reserved for `AS OF SYSTEM TIME` (F16).
///
/// The physical part follows the wall clock, but never moves back or stands still ([OracleTime]). A
/// jump beyond a bound is refused until an operator confirms it (F17). Not thread-safe; the
/// server's lock guards it.
final class TimestampOracle {
  /// The counter that is reserved for `AS OF SYSTEM TIME` snapshots.
  static final int COUNTER_NEVER_ISSUED = (1 << Timestamp.COUNTER_BITS) - 1;

  /// A new term skips the rest of its predecessor's window, and so runs ahead of the wall clock.
  /// Until the clock catches up, windows are shorter by this factor. Otherwise a few quick
  /// failovers would skip past the catalog leases of all nodes and end their locks.
  private static final int SHORTER_WHILE_AHEAD = 6;

  private final long windowMillis;
  private final long jumpMillisMax;
  private final OracleTime time = new OracleTime();

  /// The term in which the window was granted, or -1 before the first grant.
  private long term = -1;

  /// Whether nothing may be issued until the next [#grant].
  private boolean suspended;

  private long next;
  private long end;
  private long confirmedMillis;

  TimestampOracle(long windowMillis, long jumpMillisMax) {
    this.windowMillis = windowMillis;
    this.jumpMillisMax = jumpMillisMax;
  }

  /// The result of an allocation.
  sealed interface Allocation {
    /// `count` consecutive timestamps were issued, starting at `first`.
    record Issued(Timestamp first, int count) implements Allocation {}

    /// Nothing was issued. The caller must first make a window durable up to [#windowEnd].
    record WindowNeeded() implements Allocation {}
  }

  /// Computes the time that the other methods take, from the wall clock and a monotonic clock.
  long presentMillis(long wallMillis, long nanos) {
    return time.millis(wallMillis, nanos, new Timestamp(next).millis());
  }

  Allocation allocate(long currentTerm, int count, long presentMillis) {
    if (!holds(currentTerm)) {
      return new Allocation.WindowNeeded();
    }
    long first = skipNeverIssued(Math.max(next, Timestamp.ofMillis(presentMillis).value()), count);
    if (first + count > end) {
      return new Allocation.WindowNeeded();
    }
    next = first + count;
    return new Allocation.Issued(new Timestamp(first), count);
  }

  /// Returns the first value at or above `from` that starts `count` values without the reserved
  /// counter.
  private static long skipNeverIssued(long from, int count) {
    long untilReserved = COUNTER_NEVER_ISSUED - (from & COUNTER_NEVER_ISSUED);
    return untilReserved >= count ? from : from + untilReserved + 1;
  }

  /// True when a window was made durable in this term, and is not suspended.
  boolean holds(long currentTerm) {
    return currentTerm == term && !suspended;
  }

  /// Returns a bound above all timestamps issued so far, and at or below all later ones.
  Timestamp bound() {
    return new Timestamp(next);
  }

  /// Issues nothing until the window is granted again.
  void suspend() {
    suspended = true;
  }

  /// True when the next window should be made durable in the background.
  boolean wantsExtension(long currentTerm, long presentMillis) {
    long reserve = Timestamp.ofMillis(windowMillis(time.isBehind()) / 2).value();
    return currentTerm == term
        && Math.max(next, Timestamp.ofMillis(presentMillis).value()) + reserve > end;
  }

  /// Returns the next end to make durable after `durableEnd`, or null if the wall clock has jumped.
  @Nullable Timestamp windowEnd(Timestamp durableEnd, long presentMillis) {
    if (jump(presentMillis, durableEnd.value()) != null) {
      return null;
    }
    long from = Math.max(durableEnd.value(), Timestamp.ofMillis(presentMillis).value());
    boolean skips = durableEnd.value() > end && durableEnd.millis() > presentMillis;
    return new Timestamp(from + Timestamp.ofMillis(windowMillis(skips || time.isBehind())).value());
  }

  private long windowMillis(boolean ahead) {
    return ahead ? Math.ceilDiv(windowMillis, SHORTER_WHILE_AHEAD) : windowMillis;
  }

  /// Describes why [#windowEnd] returned null.
  String jumpMessage(Timestamp durableEnd, long presentMillis) {
    String jump = jump(presentMillis, durableEnd.value());
    return jump == null ? "the oracle cannot serve" : jump;
  }

  /// Records that the window up to `newEnd` is durable in `grantedTerm`. A new term starts issuing
  /// at `previousEnd`, the end that was durable before.
  void grant(long grantedTerm, Timestamp previousEnd, Timestamp newEnd) {
    if (grantedTerm < term) {
      return; // a stale grant of an earlier term
    }
    if (grantedTerm > term) {
      term = grantedTerm;
      next = Math.max(next, previousEnd.value());
    }
    end = Math.max(end, newEnd.value());
    suspended = false;
  }

  /// Accepts the wall clock up to this time, on an operator's confirmation.
  void confirm(long untilMillis) {
    confirmedMillis = Math.max(confirmedMillis, untilMillis);
  }

  private @Nullable String jump(long presentMillis, long known) {
    if (known == 0) {
      return null; // the first window of a cluster
    }
    long knownMillis = Math.max(new Timestamp(known).millis(), confirmedMillis);
    return presentMillis - knownMillis <= jumpMillisMax
        ? null
        : "the wall clock jumped from "
            + knownMillis
            + " to "
            + presentMillis
            + " ms; the timestamp oracle waits until an operator confirms it"
            + " by starting the nodes with --accept-clock";
  }
}
