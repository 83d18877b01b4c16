package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionWatcher;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The KV transaction beneath a session's transaction, and the time at which it reads. It begins
/// with the first statement that needs it. Confined to the session's thread, except [#cancel].
public final class KvTransaction {
  private final Function<@Nullable Transaction, Transaction> beginInPresent;
  private final TransactionWatcher watcher;
  private final Derived<Long> lockTimeoutMillis;
  private final Nesting nesting;
  private final ShownId id;
  private volatile @Nullable Transaction own;

  /// Null if the transaction reads the present.
  private @Nullable Past past;

  /// Whether the time of [#past] was recent when the attempt began.
  private boolean recent;

  /// Takes the place of [#own] while [#inPast] runs.
  private volatile @Nullable PastSnapshot aside;

  /// The transaction for which [#waitInAuxiliary] is running, if it is.
  private volatile @Nullable Transaction auxiliary;

  private final CarriedAttempt carried = new CarriedAttempt();
  private boolean exported;
  private long xmin = RowStamps.NONE;
  private int writingStatements;

  /// @param clause null for an imported snapshot
  private record Past(Supplier<Transaction> begin, @Nullable AsOf clause) {}

  /// @param beginInPresent gets the attempt to go on with, or null if a new one must begin
  KvTransaction(
      Function<@Nullable Transaction, Transaction> beginInPresent,
      TransactionWatcher watcher,
      SessionSettings settings,
      Nesting nesting,
      ShownId id) {
    this.id = id;
    this.beginInPresent = beginInPresent;
    this.watcher = watcher;
    this.lockTimeoutMillis = Derived.number(settings, "lock_timeout");
    this.nesting = nesting;
  }

  /// Returns the KV transaction, beginning it if necessary.
  public Transaction open() {
    Transaction open = current();
    if (open == null) {
      open = past == null ? beginInPresent.apply(carried.takeRestarted()) : past.begin().get();
      open.watch(watcher);
      own = open;
      if (past == null) {
        applyLockTimeout();
        carried.lockLostRows(open);
      }
    }
    return open;
  }

  private @Nullable Transaction current() {
    PastSnapshot snapshot = aside;
    return snapshot == null ? own : snapshot.reader();
  }

  void ifBegun(Consumer<Transaction> action) {
    Transaction open = current();
    if (open != null) {
      action.accept(open);
    }
  }

  boolean hasBegun() {
    return current() != null;
  }

  public boolean hasWritten() {
    Transaction open = current();
    return open != null && open.writes().exist();
  }

  // ---- identity

  /// Returns the token of the open transaction, or an empty string if it has not written.
  String token() {
    if (!hasWritten()) {
      return "";
    }
    // allocates the id, which a transaction of blind writes lacks before its commit
    var _ = open().id();
    return open().token().map(carried::show).map(TransactionToken::encode).orElse("");
  }

  public boolean hasShownToken() {
    return carried.hasShownToken();
  }

  /// The id as `txid_current()` gives it.
  public long showId() {
    return id.show(open());
  }

  public ShownId id() {
    return id;
  }

  /// Returns the stamp of the rows that one more statement writes. Its `xmin` is random because a
  /// transaction that only inserts has no id before its commit.
  public long nextRowStamp(LongSupplier random) {
    if (xmin == RowStamps.NONE) {
      xmin = RowStamps.from(random.getAsLong());
    }
    return RowStamps.of(xmin, writingStatements++);
  }

  /// Whether the transaction has written or shown its id, after which PostgreSQL has assigned one.
  public boolean hasAssignedId() {
    return hasWritten() || id.isShown();
  }

  // ---- the time of reads

  /// Has the transaction begin at a past time.
  void readPast(Supplier<Transaction> begin, @Nullable AsOf clause) {
    past = new Past(begin, clause);
  }

  /// Called while an attempt in the past begins; see [AsOfTimestamp#isRecent].
  public void noteRecent(boolean isRecent) {
    recent = isRecent;
  }

  /// Requires [#readsPast].
  public boolean readsRecentPast() {
    PastSnapshot snapshot = aside;
    if (snapshot != null) {
      return snapshot.recent();
    }
    open();
    return recent;
  }

  boolean readsAsOf(AsOf clause) {
    return past != null && clause.equals(past.clause());
  }

  public boolean readsPast() {
    return past != null || aside != null;
  }

  /// Whether the client chose the read time. A follower read lags by a fixed few seconds instead.
  public boolean readsChosenPast() {
    AsOf clause = past == null ? null : past.clause();
    return readsPast() && (clause == null || clause.kind() != AsOf.Kind.FOLLOWER_READ);
  }

  /// Runs work to which this looks like a transaction that began AS OF SYSTEM TIME, so that the
  /// same rules for rights and locks apply. The real transaction takes no part in that work.
  public <T extends @Nullable Object> T inPast(PastSnapshot snapshot, Supplier<T> work) {
    if (readsPast()) {
      throw new AssertionError("the transaction reads the past already");
    }
    aside = snapshot;
    try {
      return nesting.aside(work);
    } finally {
      aside = null;
    }
  }

  /// The snapshot for which [#inPast] is running, if it is.
  public @Nullable PastSnapshot aside() {
    return aside;
  }

  /// Exports the snapshot. Except at READ COMMITTED, this freezes the transaction's view of rows
  /// and catalog.
  ExportedSnapshot exportSnapshot() {
    exported = true;
    return open().reads().exportSnapshot();
  }

  public boolean isExported() {
    return exported;
  }

  /// An exported snapshot must stay, and a read-only transaction cannot refresh.
  boolean mayMoveSnapshot() {
    return !exported && !open().isReadOnly();
  }

  /// Advances the snapshot, and returns whether it has moved.
  boolean moveSnapshot() {
    Timestamp before = open().readTimestamp();
    open().reads().moveSnapshot();
    return open().readTimestamp().isAfter(before);
  }

  /// Discards the rows read ahead, which are too old for a statement that has waited.
  void endReadAhead() {
    ifBegun(open -> open.reads().endReadAhead());
  }

  // ---- waits

  public void applyLockTimeout() {
    Transaction open = current();
    if (open != null) {
      open.setLockTimeout(lockTimeout());
    }
  }

  Duration lockTimeout() {
    return Duration.ofMillis(lockTimeoutMillis.get());
  }

  /// Runs a wait of an auxiliary transaction under the session's lock timeout and cancellation.
  public void waitInAuxiliary(Transaction other, Runnable wait) {
    other.setLockTimeout(lockTimeout());
    auxiliary = other;
    try {
      Work.checkpoint(); // catches a cancellation that arrived earlier
      wait.run();
    } finally {
      auxiliary = null;
    }
  }

  /// Aborts the transaction's current wait. Callable from any thread.
  public void cancel() {
    ifBegun(Transaction::cancel);
    Transaction other = auxiliary;
    if (other != null) {
      other.cancel();
    }
  }

  public void clearCancel() {
    ifBegun(Transaction::clearCancel);
  }

  // ---- savepoints and the end

  Savepoints.Mark mark() {
    Savepoint at = open().statements().savepoint();
    // As in PostgreSQL, what is written after a savepoint has an xmin of its own.
    long outerXmin = xmin;
    xmin = RowStamps.NONE;
    return new Savepoints.Mark() {
      @Override
      public void rollBack() {
        open().clearCancel();
        open().statements().rollbackTo(at);
        xmin = RowStamps.NONE;
      }

      @Override
      public void release() {
        open().statements().release(at);
        xmin = outerXmin;
      }

      @Override
      public void unlock() {
        open().statements().unlockSince(at);
      }
    };
  }

  void commit() {
    Transaction open = current();
    if (open != null) {
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        id.commit(open);
      }
    }
  }

  void rollback() {
    ifBegun(Transaction::rollback);
    id.release();
  }

  // ---- repeats

  CarriedAttempt carried() {
    return carried;
  }

  /// Takes the attempt aside with its row locks, for the next one to go on with. Returns false if
  /// it has ended, or cannot forget what it has done.
  boolean restart() {
    Transaction open = own;
    if (open == null || !canRestart()) {
      return false;
    }
    open.statements().restartAll();
    carried.keepRestarted(open);
    own = null;
    return true;
  }

  boolean canRestart() {
    Transaction open = own;
    return open != null && past == null && open.statements().canRestartAll();
  }

  /// Whether the next attempt begins with row locks.
  public boolean inheritsLocks() {
    return carried.hasLocks();
  }

  boolean hasExplicitLocks() {
    Transaction open = own;
    return open != null && open.statements().hasExplicitLocks();
  }

  /// The next attempt begins anew, in the past if this one did.
  void forgetAttempt() {
    own = null;
    recent = false;
    exported = false;
    id.forgetAttempt();
    xmin = RowStamps.NONE;
    writingStatements = 0;
  }

  void end() {
    past = null;
  }
}
