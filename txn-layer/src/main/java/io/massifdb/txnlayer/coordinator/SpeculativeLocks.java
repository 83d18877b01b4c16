package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Answer.Reason;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.speculation.ReadProfile;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Takes speculative locks for plain reads that are likely to be followed by a write, and shared
/// ones for the other reads of writers where changes have recently failed a client (ADR 0062).
/// Nothing relies on such a lock: the read is validated like any other, and after any refusal it is
/// sent again without the lock. When the transaction ends, each read's profile learns whether a
/// write followed. Confined to the transaction's thread.
final class SpeculativeLocks {
  /// A read of more rows than this is unlikely to precede their update.
  private static final int ROWS_MAX = 32;

  private static final int SHARED_ROWS_MAX = 256;

  /// A new read locks until its transaction ends, so a long one would lock all that it reads.
  private static final int UNSHARED_READS_MAX = 64;

  private static final int READS_MAX = 256;
  private static final int HELD_MAX = 2_048;
  private static final int MOVES_MAX = 8;
  private static final Duration HOLD_WAIT = Duration.ofSeconds(1);

  /// The short wait of a read that locks against key order. It may be in a cycle over several
  /// ranges, which no single range can detect.
  private static final Duration DESCENDING_WAIT = Duration.ofMillis(50);

  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final HeldLocks heldLocks;
  private final ReadAhead ahead;
  private final SnapshotMover mover;
  private final List<Read> reads = new ArrayList<>();
  private final Set<KeySpan> held = new LinkedHashSet<>();
  private @Nullable Running running;

  /// Whether a read has waited for another transaction, whose writes the next reads will probably
  /// meet.
  private boolean hasQueued;

  private record Running(Speculation speculation, Deadline waits) {}

  SpeculativeLocks(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      HeldLocks heldLocks,
      ReadAhead ahead,
      SnapshotMover mover) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.heldLocks = heldLocks;
    this.ahead = ahead;
    this.mover = mover;
  }

  void allow(@Nullable Speculation speculation) {
    // Speculation can move the snapshot, which a suspended statement must keep.
    boolean fits =
        !context.readOnly
            && !context.isolation.followsRows()
            && !statements.areAnySuspended()
            && !ahead.isActive();
    running =
        speculation == null || !fits
            ? null
            : new Running(speculation, Deadline.in(context.gateway.clock(), speculation.waitMax()));
  }

  boolean areAllowed() {
    return running != null;
  }

  boolean wouldLock(List<Key> keys) {
    Running now = running;
    Speculation.Target target =
        now == null || keys.isEmpty() ? null : now.speculation().targetOf(keys.getFirst());
    return target != null && strengthFor(target, keys.size()) != LockStrength.NONE;
  }

  private LockStrength strengthFor(Speculation.Target target, int spans) {
    long now = nanos();
    ReadProfile profile = target.profile();
    if (spans > SHARED_ROWS_MAX || held.size() > HELD_MAX || profile.isPaused(now)) {
      return LockStrength.NONE;
    }
    if (target.mayBeWritten()
        && spans <= ROWS_MAX
        && reads.size() < UNSHARED_READS_MAX
        && profile.expectsWrite(now)) {
      return LockStrength.SPECULATIVE;
    }
    // A change of what it only reads fails no transaction but a serializable one that writes.
    return context.isolation.validatesReads()
            && profile.table().isFragile(now)
            && (profile.expectsWriter() || isWriter())
        ? LockStrength.SPECULATIVE_SHARED
        : LockStrength.NONE;
  }

  /// Whether the transaction has written, or has locked rows in order to.
  private boolean isWriter() {
    return !writes.isEmpty() || !heldLocks.areOnlyKeyShared();
  }

  /// Tracks keys that are read without a lock, so that their profile still learns whether a write
  /// follows.
  void watch(ReadView view, List<Key> keys) {
    if (running != null) {
      var _ = begin(view, keys.stream().map(KeySpan::of).toList());
    }
  }

  /// Starts to track a plain read of the spans. Returns null if it is no candidate for speculation.
  @Nullable Read begin(ReadView view, List<KeySpan> spans) {
    Running now = running;
    if (now == null
        || spans.isEmpty()
        || spans.size() > SHARED_ROWS_MAX
        || reads.size() == READS_MAX) {
      return null;
    }
    Speculation.Target target = now.speculation().targetOf(spans.getFirst().start());
    if (target == null) {
      return null;
    }
    Read read = new Read(now, target, spans);
    reads.add(read);
    boolean holdsNothing = held.isEmpty() && heldLocks.areOnlyKeyShared();
    if (read.strength == LockStrength.SPECULATIVE
        && holdsNothing
        && read.profile.table().isGated(nanos())) {
      read.passGate(view);
    }
    return read;
  }

  /// Locks a row for a transaction whose earlier attempt has failed over it. A refusal does not
  /// matter, since the row's read is validated.
  void hold(Key key) {
    Request get = new Request.Get(key, LockStrength.SPECULATIVE, WaitPolicy.WAIT);
    mayHold(List.of(get.span()));
    var _ =
        context
            .gateway
            .sender()
            .sendAcross(writes.header(), List.of(get), HOLD_WAIT, context.cancellation);
    context.failIfCancelled();
  }

  /// Has the spans released at the end. Must be called before a request for their locks is sent,
  /// since its answer may be lost.
  void mayHold(List<KeySpan> asked) {
    for (KeySpan span : asked) {
      if (held.add(span)) {
        context.watcher().speculates(span);
      }
    }
  }

  /// Updates the profiles, and releases the speculative locks that the transaction's real locks do
  /// not cover.
  void end(boolean failed) {
    for (Read read : reads) {
      read.profile.transactionEnded(!writes.isEmpty());
      if (Math.max(read.rows, read.spans.size()) > ROWS_MAX
          || read.spans.stream().noneMatch(this::isWanted)) {
        read.profile.notWritten();
      } else if (!read.gaveUp) {
        read.profile.written(failed || read.contended, nanos());
      }
    }
    reads.clear();
    held.removeIf(heldLocks::cover);
    if (!held.isEmpty() && timestamps.idIfBegun() != null) {
      context.gateway.cleanup().releaseLocks(writes.lastHeader(), List.copyOf(held));
    }
    held.clear();
  }

  /// A lock counts like a write, because a conflict can end an UPDATE before it writes.
  private boolean isWanted(KeySpan span) {
    return heldLocks.suggestWriteIn(span) || writes.isAnyBuffered(span);
  }

  private long nanos() {
    return context.gateway.clock().monotonicNanos();
  }

  /// One tracked read. It is sent with a lock while [#locks] is true.
  final class Read {
    private final Running statement;
    private final Speculation.Target target;
    private final ReadProfile profile;
    private final List<KeySpan> spans;
    private final LockStrength strength;
    private final boolean descends;
    private boolean locks;

    /// Whether the read may wait. One that is not known to be contended first tries without
    /// waiting, because only a read that overlaps a writer may move a snapshot that earlier
    /// statements have seen.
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
      strength = strengthFor(target, spans.size());
      locks = strength != LockStrength.NONE;
      waits = hasQueued || profile.isContended(now);
      descends = strength == LockStrength.SPECULATIVE && holdsAbove(spans.getFirst());
    }

    private boolean holdsAbove(KeySpan wanted) {
      return held.stream().anyMatch(it -> target.index().contains(it) && isAbove(it, wanted))
          && !held.contains(KeySpan.of(target.gate()));
    }

    private static boolean isAbove(KeySpan span, KeySpan other) {
      return span.start().compareTo(other.end()) >= 0;
    }

    private void passGate(ReadView view) {
      Request gate = new Request.Get(target.gate(), LockStrength.SPECULATIVE, WaitPolicy.WAIT);
      mayHold(List.of(gate.span()));
      // A refusal does not matter, since the rows have their own locks.
      var _ =
          context
              .gateway
              .sender()
              .sendAcross(
                  writes.header(view.position()), List.of(gate), budget(), context.cancellation);
    }

    boolean locks() {
      return locks && !statement.waits().hasPassed();
    }

    LockStrength strength() {
      return strength;
    }

    /// How many rows a scan may lock.
    int rowsMax() {
      return strength == LockStrength.SPECULATIVE ? ROWS_MAX : SHARED_ROWS_MAX;
    }

    WaitPolicy waitPolicy() {
      return waits ? WaitPolicy.WAIT : WaitPolicy.NO_WAIT;
    }

    Duration budget() {
      return descends
          ? statement.waits().remainingUpTo(DESCENDING_WAIT)
          : statement.waits().remaining();
    }

    void found(long more) {
      rows += more;
    }

    void granted() {
      locks = false;
      profile.granted();
      if (contended) {
        context.progress.turnBegins();
        hasQueued = true;
        profile.contended(nanos());
      }
    }

    /// Decides whether the refused read is retried with or without the lock.
    void refused(Answer answer) {
      context.failIfCancelled();
      Reason reason = answer instanceof Answer.Refused refused ? refused.reason() : null;
      if (reason == Reason.NEWER_VERSION) {
        locks = (waits || statements.isFirst()) && move();
      } else if (reason == Reason.LOCK_NOT_AVAILABLE && !waits) {
        waits = true;
        contended = true;
      } else {
        locks = false;
        gaveUp = true;
        if (strength == LockStrength.SPECULATIVE) {
          // The client is about to see a row that the holder changes. If the two then deadlock over
          // it, only the holder's repeat can succeed.
          context.askToBeSpared();
        }
        if (reason == Reason.DEADLOCK || (descends && reason == Reason.LOCK_TIMEOUT)) {
          profile.metCycle(nanos());
        } else {
          profile.timedOut(nanos());
        }
        if (reason == Reason.DEADLOCK && profile.table().isFragile(nanos())) {
          // The holder waits for this transaction, and so keeps all other writers from the row.
          var _ = move();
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
      if (statements.isFirst()
          && statements.view().mayRestart().getAsBoolean()
          && statement.speculation().mayRestart().getAsBoolean()) {
        reads.clear();
        throw new StatementRetryException("could not serialize access due to concurrent update");
      }
      // An outdated row would fail the commit, and no repeat could show it to the client again.
      if (profile.table().isFragile(nanos()) && context.isolation.validatesReads() && isWriter()) {
        throw mover.conflict();
      }
      return false;
    }
  }
}
