package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.oracle.SpareIds;
import io.massifdb.txnlayer.routing.Cancellation;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Owns a transaction's id and decides its read timestamp; see [#read]. Both are drawn as late as
/// possible, so that the range of a first read can draw them instead. Confined to the transaction's
/// thread.
final class Timestamps {
  private final TransactionContext context;
  private final Statements statements;
  private @Nullable TransactionId id;

  /// The newest timestamp that the transaction has adopted.
  private @Nullable Timestamp latest;

  /// Whether [#latest] belongs to a statement that was undone or, at READ COMMITTED, has ended.
  private boolean isStale;

  private boolean readsPresent;
  private @Nullable Timestamp fixed;
  private long moves;
  private boolean isExported;
  private boolean isPatient;
  private Supplier<Timestamp> limit = () -> Timestamp.MAX;

  /// Null unless the oracle is so far away that ranges should draw the snapshots (ADR 0143).
  private @Nullable SpareIds spares;

  Timestamps(TransactionContext context, Statements statements, @Nullable SpareIds spares) {
    this.context = context;
    this.statements = statements;
    this.spares = spares;
  }

  // ---- the begin

  @Nullable TransactionId idIfBegun() {
    return id;
  }

  TransactionId id() {
    TransactionId known = id;
    if (known != null) {
      return known;
    }
    Timestamp begin = allocate();
    adopt(begin);
    return register(new TransactionId(begin));
  }

  /// Takes the id and the past snapshot of a transaction that the caller has registered, or that is
  /// registered at another gateway.
  void assume(TransactionId given, Timestamp snapshot) {
    id = given;
    latest = snapshot;
  }

  /// See [Transaction#beginPatiently].
  void beginPatiently() {
    isPatient = true;
  }

  /// Returns the header of a first read whose leaseholder allocates the begin timestamp.
  TransactionHeader beginningHeader() {
    return TransactionHeader.beginning(context.gateway.self()).withPatience(isPatient);
  }

  /// Adopts the begin timestamp that the leaseholder of the first read allocated after receiving
  /// that read (R6).
  void begin(Timestamp allocated) {
    if (id != null) {
      throw new AssertionError("a second begin");
    }
    TransactionId begun = new TransactionId(allocated);
    id = begun; // first, so that a rollback releases the read's lock if the move fails
    moveTo(allocated);
    var _ = register(begun);
  }

  /// Makes sure that the transaction has an id, without a call to the oracle. Returns false if no
  /// spare id is left. Such an id is older than the transaction, and so cannot be its snapshot
  /// (R6).
  boolean beginWithSpareId() {
    TransactionId spare = id != null || spares == null ? null : spares.take();
    if (spare != null) {
      requireWithinLimit(spare.begin());
      var _ = register(spare);
    }
    return id != null;
  }

  private TransactionId register(TransactionId begun) {
    id = begun;
    context.gateway.registry().register(begun, begun.begin(), context.progress);
    context.watcher().begun(begun);
    return begun;
  }

  /// Makes sure that the next attempt of a refused transaction gets a younger id.
  void discardSpareIds() {
    if (spares != null) {
      spares.discard();
    }
  }

  // ---- the read timestamp

  /// Returns the read timestamp, which is the first of these that exists:
  ///
  /// 1. the timestamp of [#readingAt];
  /// 2. the snapshot that the running statement keeps, except within [#atPresent];
  /// 3. the latest timestamp, unless its statement is over;
  /// 4. a new timestamp from the oracle, which becomes the latest.
  Timestamp read() {
    var _ = id();
    if (fixed != null) {
      return fixed;
    }
    Timestamp kept = statements.view().snapshot();
    if (kept != null && !readsPresent) {
      return kept;
    }
    if (latest == null || isStale) {
      adopt(allocate());
    }
    return Objects.requireNonNull(latest);
  }

  /// Returns the snapshot of the running statement, also within [#atPresent].
  Timestamp statementSnapshot() {
    return Objects.requireNonNullElseGet(statements.view().snapshot(), this::read);
  }

  /// Returns the snapshot that the running statement must keep while others run, or null if it may
  /// move along with them.
  @Nullable Timestamp snapshotToKeep() {
    return context.isolation.renewsSnapshot() ? read() : statements.view().snapshot();
  }

  /// Returns whether [#read] would allocate a timestamp for the running statement.
  boolean needsSnapshot() {
    return (latest == null || isStale) && !isOverridden();
  }

  /// Returns whether the next read needs a new snapshot, and the oracle is far away. The caller
  /// should then not call [#read] before it has tried [RangeDraws#offer].
  boolean isRangeDrawDue() {
    return spares != null && needsSnapshot();
  }

  /// Lets no range draw a snapshot from now on.
  void drawOnlyAtGateway() {
    spares = null;
  }

  boolean isFixed() {
    return fixed != null;
  }

  boolean isKept() {
    return statements.view().snapshot() != null;
  }

  boolean isOverridden() {
    return isFixed() || isKept();
  }

  boolean readsPresent() {
    return readsPresent;
  }

  /// Runs reads at the [present timestamp][io.massifdb.txnlayer.ReadSpec.Visibility#PRESENT].
  <T extends @Nullable Object> T atPresent(Supplier<T> work) {
    boolean before = readsPresent;
    readsPresent = context.isolation.followsRows();
    try {
      return work.get();
    } finally {
      readsPresent = before;
    }
  }

  /// Runs reads, or whole statements, at the timestamp without changing the transaction's own.
  void readingAt(Timestamp at, Runnable work) {
    boolean wasStale = isStale;
    fixed = at;
    try {
      work.run();
    } finally {
      fixed = null;
      isStale = wasStale;
      releaseKept();
    }
  }

  /// Returns the snapshot for importers. It must then stay, so that they see the same data.
  ExportedSnapshot export() {
    Timestamp snapshot = read();
    isExported = true;
    statements.noteRead(); // An export counts as a read that cannot be refreshed.
    // Only this transaction can commit at its read timestamp (R1), so the timestamp just below
    // shows the same data without this transaction's writes.
    Timestamp shared = context.readOnly ? snapshot : new Timestamp(snapshot.value() - 1);
    return new ExportedSnapshot(context.gateway.self(), id(), shared);
  }

  boolean isExported() {
    return isExported;
  }

  // ---- moves

  /// Adopts a snapshot that was drawn because the running statement had none.
  void adopt(Timestamp drawn) {
    requireWithinLimit(drawn);
    latest = drawn;
    isStale = false;
  }

  /// Sets the read timestamp. The caller must have validated the earlier reads there.
  void moveTo(Timestamp to) {
    moves++;
    adopt(to);
  }

  /// Counts the changes of the read timestamp. Two checks read at the same timestamp if the count
  /// stayed the same.
  long moves() {
    return moves;
  }

  /// At READ COMMITTED, advances the present timestamp while the statement keeps its snapshot.
  void advancePresent() {
    advancePresent(null);
  }

  /// @param drawn a timestamp that a range has just drawn for this, or null to allocate one
  void advancePresent(@Nullable Timestamp drawn) {
    statements.keepSnapshot(statementSnapshot());
    moveTo(drawn != null ? drawn : allocate());
  }

  /// Lets the running statement read at the latest timestamp again.
  void releaseKept() {
    statements.keepSnapshot(null);
  }

  /// At READ COMMITTED, makes the next read draw a new snapshot.
  void endSnapshot() {
    isStale |= context.isolation.renewsSnapshot();
  }

  /// Makes the next read draw a new snapshot at any level. Nothing may rely on the old one.
  void discardSnapshot() {
    isExported = false;
    isStale = true;
  }

  /// See [Transaction#limitTo].
  void limitTo(Supplier<Timestamp> end) {
    limit = end;
  }

  /// Nothing may be read or committed at or above this timestamp.
  Timestamp limit() {
    return limit.get();
  }

  private void requireWithinLimit(Timestamp drawn) {
    if (!drawn.isBefore(limit())) {
      throw new TransactionRetryException(
          "a lease that the transaction relies on has ended", TransactionException.Origin.LEASE);
    }
  }

  /// Asks the oracle for a timestamp, without adopting it.
  Timestamp allocate() {
    Gateway gateway = context.gateway;
    Cancellation.enter(context.cancellation);
    WaitAccount account = Work.waits();
    long begun = account.begin(WaitEvent.ORACLE);
    long since = gateway.clock().monotonicNanos();
    try {
      context.failIfCancelled();
      Duration budget = gateway.limits().requestBudget();
      // Once it has begun, a transaction may hold locks that others wait for.
      return isPatient && id == null
          ? gateway.oracle().allocatePatiently(budget)
          : gateway.oracle().allocate(budget);
    } catch (TimestampUnavailableException e) {
      context.failIfCancelled();
      throw new TransactionUnavailableException(
          "the timestamp oracle cannot be reached: " + e.getMessage());
    } finally {
      Cancellation.exit(context.cancellation);
      Waits spent = new Waits(0, 0, gateway.clock().monotonicNanos() - since);
      account.end(WaitEvent.ORACLE, begun, spent);
      context.report(new RequestCost.OfOracle(spent));
    }
  }

  // ---- headers

  /// Returns a header at the read timestamp that sees the transaction's writes up to `position`.
  TransactionHeader header(@Nullable Key anchor, int position) {
    return new TransactionHeader(id(), anchor, context.home, read(), position);
  }

  /// Returns a header for requests that need no particular read timestamp, without allocating a new
  /// one.
  TransactionHeader lastHeader(@Nullable Key anchor) {
    TransactionId own = id();
    return new TransactionHeader(own, anchor, context.home, latest == null ? own.begin() : latest);
  }
}
