package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Answer.Reason;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.speculation.ReadProfile;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The plain reads of a transaction that lock their rows because a write is likely to follow (ADR
 * 0062). Nothing relies on such a lock: the read is validated like any plain one, and whatever goes
 * wrong, it is sent again without the lock. At the end each read's profile is told whether the
 * write came. Confined to the transaction's thread.
 */
final class SpeculativeLocks {
  /** A read of more rows is not one of rows to be changed. */
  static final int ROWS_MAX = 32;

  private static final int READS_MAX = 64;
  private static final int MOVES_MAX = 8;

  /** Who goes down an index may be in a cycle over several ranges, which no range can see. */
  private static final Duration DESCENDING_WAIT = Duration.ofMillis(50);

  private final TransactionState state;
  private final SnapshotMover mover;
  private final List<Read> reads = new ArrayList<>();
  private final Set<KeySpan> held = new LinkedHashSet<>();
  private @Nullable Running running;

  /** A read has waited for another transaction, whose writes the next reads will meet. */
  private boolean hasQueued;

  private record Running(Speculation speculation, Deadline waits) {}

  SpeculativeLocks(TransactionState state, SnapshotMover mover) {
    this.state = state;
    this.mover = mover;
  }

  void allow(@Nullable Speculation speculation) {
    // A suspended statement would read on at the snapshot that a lock has moved.
    boolean fits =
        !state.readOnly
            && state.isolation != IsolationLevel.READ_COMMITTED
            && !state.hasSuspendedStatements()
            && !state.ahead.isActive();
    running =
        speculation == null || !fits
            ? null
            : new Running(speculation, Deadline.in(state.gateway.clock(), speculation.waitMax()));
  }

  boolean areAllowed() {
    return running != null;
  }

  boolean wouldLock(List<Key> keys) {
    Running now = running;
    Speculation.Target target =
        now == null || keys.isEmpty() || keys.size() > ROWS_MAX
            ? null
            : now.speculation().targetOf(keys.getFirst());
    return target != null && target.profile().locks(nanos());
  }

  /** The keys are read without a lock; their profile still learns whether a write follows. */
  void watch(List<Key> keys) {
    if (running != null) {
      var _ = begin(keys.stream().map(KeySpan::of).toList());
    }
  }

  /** A plain read of the spans begins; null when it is of no concern here. */
  @Nullable Read begin(List<KeySpan> spans) {
    Running now = running;
    if (now == null || spans.isEmpty() || spans.size() > ROWS_MAX || reads.size() == READS_MAX) {
      return null;
    }
    Speculation.Target target = now.speculation().targetOf(spans.getFirst().start());
    if (target == null) {
      return null;
    }
    Read read = new Read(now, target, spans);
    reads.add(read);
    boolean holdsNothing = held.isEmpty() && state.locked.size() == state.onlyKeyShared.size();
    if (read.locks && holdsNothing && read.profile.isGated(nanos())) {
      read.passGate();
    }
    return read;
  }

  /** Tells the profiles, and gives back what does not go with the transaction's other locks. */
  void end(boolean failed) {
    for (Read read : reads) {
      if (read.rows > ROWS_MAX || read.spans.stream().noneMatch(this::isWanted)) {
        read.profile.notWritten();
      } else if (!read.gaveUp) {
        read.profile.written(failed || read.contended, nanos());
      }
    }
    reads.clear();
    held.removeIf(this::isLocked);
    if (!held.isEmpty() && state.idIfBegun() != null) {
      state.gateway.cleanup().releaseLocks(state.lastHeader(), List.copyOf(held));
    }
    held.clear();
  }

  /** A conflict comes with the lock of an UPDATE, before there is a write. */
  private boolean isWanted(KeySpan span) {
    Map.Entry<Key, KeySpan> locked = state.locked.lowerEntry(span.end());
    return (locked != null
            && locked.getValue().overlaps(span)
            && !state.onlyKeyShared.contains(locked.getKey()))
        || !state.buffer.overlay(span, Integer.MAX_VALUE, 1, false).isEmpty();
  }

  private boolean isLocked(KeySpan span) {
    Map.Entry<Key, KeySpan> locked = state.locked.floorEntry(span.start());
    return locked != null && locked.getValue().contains(span);
  }

  private long nanos() {
    return state.gateway.clock().monotonicNanos();
  }

  /** One read. It is sent with a lock for as long as {@link #locks} says so. */
  final class Read {
    private final Running statement;
    private final Speculation.Target target;
    private final ReadProfile profile;
    private final List<KeySpan> spans;
    private final boolean descends;
    private boolean locks;

    /**
     * A read that is not known to be contended first asks without waiting, to find out: only one
     * that runs beside a writer may move the snapshot that earlier statements have seen.
     */
    private boolean waits;

    private boolean contended;
    private boolean gaveUp;
    private int moves;
    private long rows;

    private Read(Running statement, Speculation.Target target, List<KeySpan> spans) {
      this.statement = statement;
      this.target = target;
      this.profile = target.profile();
      this.spans = spans;
      long now = nanos();
      locks = profile.locks(now);
      waits = hasQueued || profile.isContended(now);
      descends = locks && holdsAbove(spans.getFirst());
    }

    private boolean holdsAbove(KeySpan wanted) {
      return held.stream().anyMatch(it -> target.index().contains(it) && isAbove(it, wanted))
          && !held.contains(KeySpan.of(target.gate()));
    }

    private static boolean isAbove(KeySpan span, KeySpan other) {
      return span.start().compareTo(other.end()) >= 0;
    }

    private void passGate() {
      Request gate = new Request.Get(target.gate(), LockStrength.SPECULATIVE, WaitPolicy.WAIT);
      mayHold(List.of(gate.span()));
      // Granted or not: the rows have locks of their own.
      var _ =
          state
              .gateway
              .sender()
              .sendAcross(state.header(), List.of(gate), budget(), state.cancellation);
    }

    boolean locks() {
      return locks && !statement.waits().hasPassed();
    }

    WaitPolicy waitPolicy() {
      return waits ? WaitPolicy.WAIT : WaitPolicy.NO_WAIT;
    }

    Duration budget() {
      return descends
          ? statement.waits().remainingUpTo(DESCENDING_WAIT)
          : statement.waits().remaining();
    }

    /** Before the request is sent: its answer may be lost. */
    void mayHold(List<KeySpan> asked) {
      for (KeySpan span : asked) {
        if (held.add(span)) {
          state.watcher.speculates(span);
        }
      }
    }

    void found(long more) {
      rows += more;
    }

    void granted() {
      locks = false;
      profile.granted();
      if (contended) {
        hasQueued = true;
        profile.contended(nanos());
      }
    }

    /** The read is to be sent again, with the lock or without. */
    void refused(Answer answer) {
      state.failIfCancelled();
      Reason reason = answer instanceof Answer.Refused refused ? refused.reason() : null;
      if (reason == Reason.NEWER_VERSION) {
        locks = (waits || state.inFirstStatement) && move();
      } else if (reason == Reason.LOCK_NOT_AVAILABLE && !waits) {
        waits = true;
        contended = true;
      } else {
        locks = false;
        gaveUp = true;
        if (reason == Reason.DEADLOCK || (descends && reason == Reason.LOCK_TIMEOUT)) {
          profile.metCycle(nanos());
        } else {
          profile.timedOut(nanos());
        }
      }
    }

    private boolean move() {
      contended = true;
      profile.contended(nanos());
      if (++moves > MOVES_MAX) {
        return false;
      }
      if (mover.tryMove()) {
        return true;
      }
      if (state.inFirstStatement
          && state.mayRestart.getAsBoolean()
          && statement.speculation().mayRestart().getAsBoolean()) {
        reads.clear();
        throw new StatementRetryException("could not serialize access due to concurrent update");
      }
      return false;
    }
  }
}
