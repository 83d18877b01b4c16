package io.massifdb.execution.access;

import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanPage;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements [DataAccess] on a transaction.
///
/// @param checksAtCommit true for a single-statement transaction, whose commit checks that inserted
///   keys are free and so saves a round trip
/// @param guards true for statements that enforce constraints; their reads are validated at commit
///   at every isolation level
/// @param flows null if everything runs at the gateway
public record TransactionAccess(
    Transaction transaction,
    boolean checksAtCommit,
    boolean guards,
    @Nullable Flows flows,
    TableUsage usage,
    Journal journal,
    @Nullable RowMoves rowMoves)
    implements DataAccess {

  public TransactionAccess(
      Transaction transaction,
      boolean checksAtCommit,
      boolean guards,
      @Nullable Flows flows,
      TableUsage usage) {
    this(transaction, checksAtCommit, guards, flows, usage, Journal.NONE, null);
  }

  public TransactionAccess(
      Transaction transaction, boolean checksAtCommit, boolean guards, @Nullable Flows flows) {
    this(transaction, checksAtCommit, guards, flows, TableUsage.NONE);
  }

  public TransactionAccess(Transaction transaction, boolean checksAtCommit) {
    this(transaction, checksAtCommit, false, null);
  }

  /// Uses no flows if the transaction has writes, which only the gateway knows, or reads a past
  /// timestamp, which the gateway reads from its own replicas, or has a copy of the index.
  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    if (flows == null
        || guards
        || transaction.hasWrites()
        || transaction.readTimestamp().isChosen()
        || transaction.hasCopyOf(spans)) {
      return null;
    }
    List<RangePart> parts = flows.inPieces(transaction.parts(spans));
    boolean here = parts.size() == 1 && parts.getFirst().node().equals(flows.self());
    return here ? null : new FlowTargets(flows, transaction, parts);
  }

  @Override
  public byte @Nullable [] get(Key key, Locking locking) {
    if (guards) {
      return transaction.check(List.of(key), locking.strength(), locking.waitPolicy()).getFirst();
    }
    return locking.locks()
        ? transaction.get(key, locking.strength(), locking.waitPolicy())
        : transaction.get(key);
  }

  @Override
  public List<byte @Nullable []> getAll(List<Key> keys, Locking locking) {
    if (guards) {
      return transaction.check(keys, locking.strength(), locking.waitPolicy());
    }
    return locking.locks()
        ? transaction.get(keys, locking.strength(), locking.waitPolicy())
        : transaction.get(keys);
  }

  @Override
  public List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    return guards ? getAll(keys, Locking.NONE) : transaction.getPart(keys, part);
  }

  @Override
  public List<byte @Nullable []> check(List<Key> keys, Locking locking) {
    return transaction.atPresent(
        () -> transaction.check(keys, locking.strength(), locking.waitPolicy()));
  }

  @Override
  public Timestamp snapshot() {
    return transaction.readTimestamp();
  }

  @Override
  public boolean isReadCommitted() {
    return transaction.isolation() == IsolationLevel.READ_COMMITTED;
  }

  @Override
  public List<@Nullable KeyValue> followRows(List<Key> keys, Locking locking, boolean searched) {
    return guards
        ? KeyValue.ofPresent(keys, getAll(keys, locking))
        : transaction.followRows(keys, locking.strength(), locking.waitPolicy(), searched);
  }

  @Override
  public List<byte @Nullable []> checkBesideBuild(List<Key> keys) {
    return transaction.checkBesideBuild(keys);
  }

  @Override
  public void guardRepeatably(Runnable check, int rows, @Nullable Runnable again) {
    transaction.guardRepeatably(check, rows, again);
  }

  @Override
  public boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    return transaction.awaitDeparture(row, isInTheWay);
  }

  @Override
  public Claims claims() {
    return new ClaimsSince(transaction, transaction.lockStep(), transaction.moves());
  }

  /// The same access with plain reads, for [Transaction#checkRepeatably].
  public TransactionAccess withoutGuards() {
    return new TransactionAccess(
        transaction, checksAtCommit, false, null, usage, journal, rowMoves);
  }

  @Override
  public List<Boolean> arePresent(List<Key> keys) {
    return transaction.atPresent(() -> transaction.arePresent(keys));
  }

  @Override
  public void requirePresent(Parents parents, IntConsumer missing) {
    if (parents.locksRows(isReadCommitted())) {
      List<Key> keys = parents.keys();
      List<byte @Nullable []> entries =
          transaction.atPresent(() -> transaction.withoutValidation(() -> transaction.get(keys)));
      List<Key> rows =
          KeyValue.ofPresent(keys, entries).stream()
              .filter(Objects::nonNull)
              .map(Objects.requireNonNull(parents.rowKeys()))
              .sorted()
              .toList();
      if (!rows.isEmpty()) {
        var _ = arePresent(rows);
      }
    }
    DataAccess.super.requirePresent(parents, missing);
  }

  @Override
  public Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    return new CursorChunks(transaction.scan(spec(spans, reverse, program, rowLimit, locking)));
  }

  @Override
  public Chunks scanForRows(
      KeySpans spans, boolean reverse, byte[] program, long rowLimit, byte[] rowKeys) {
    ScanSpec spec = spec(spans, reverse, program, rowLimit, Locking.NONE);
    // A constraint check re-reads its rows, so prefetching is useless.
    return new CursorChunks(transaction.scan(guards ? spec : spec.withRowKeys(rowKeys)));
  }

  @Override
  public Chunks scanToCheck(KeySpans spans) {
    return new CursorChunks(transaction.scan(spec(spans, false, null, 0, Locking.NONE).asCheck()));
  }

  private ScanSpec spec(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    return new ScanSpec(
        spans,
        reverse,
        program,
        rowLimit,
        0,
        locking.strength(),
        locking.waitPolicy(),
        false,
        guards);
  }

  @Override
  public List<@Nullable Page> firstPages(List<PageRead> reads) {
    List<ScanSpec> specs = new ArrayList<>(reads.size());
    for (PageRead read : reads) {
      specs.add(spec(read.spans(), read.reverse(), read.program(), read.rowLimit(), Locking.NONE));
    }
    List<@Nullable Page> pages = new ArrayList<>(reads.size());
    for (ScanPage page : transaction.firstPages(specs)) {
      pages.add(page == null ? null : new Page(chunk(page.chunk()), page.visited(), page.rest()));
    }
    return pages;
  }

  @Override
  public boolean hasDistantRanges() {
    return !guards && transaction.hasDistantNodes();
  }

  private static Chunk chunk(ScanChunk chunk) {
    return switch (chunk) {
      case ScanChunk.Pairs pairs -> new Chunk(null, pairs.pairs().size(), pairs.pairs());
      case ScanChunk.Output output -> new Chunk(output.output(), output.rows(), List.of());
    };
  }

  @Override
  public DataAccess checkingAtOnce() {
    return new TransactionAccess(transaction, false, guards, flows, usage, journal, rowMoves);
  }

  @Override
  public DataAccess checkingLate() {
    return new TransactionAccess(transaction, true, guards, flows, usage, journal, rowMoves);
  }

  @Override
  public void awaitChecks() {
    transaction.flush();
  }

  /// A flush fails the whole transaction, which without a savepoint any other error does too. It
  /// also reports a duplicate where SERIALIZABLE has read the key as absent, and needs 40001.
  @Override
  public boolean mayCheckLate(List<KeySpan> indexes, boolean readsThem) {
    return !transaction.hasSetSavepoint()
        && (transaction.isolation() != IsolationLevel.SERIALIZABLE
            || !(readsThem || Each.any(indexes, transaction::validatesReadIn)));
  }

  @Override
  public boolean isBuffered() {
    return true;
  }

  @Override
  public long bufferBytesMax() {
    return transaction.bufferBytesMax();
  }

  @Override
  public void holdWrites(@Nullable HeldWrites writes) {
    transaction.holdWrites(writes);
  }

  @Override
  public @Nullable HeldWrites heldWrites() {
    return transaction.heldWrites();
  }

  @Override
  public boolean readsAhead() {
    return true;
  }

  @Override
  public void readAhead(List<Key> inserted, List<Key> parents) {
    List<KeyRead> reads = new ArrayList<>();
    if (!checksAtCommit) {
      inserted.forEach(key -> reads.add(KeyRead.ofRow(key, LockStrength.NO_KEY_EXCLUSIVE)));
    }
    parents.forEach(key -> reads.add(KeyRead.ofPresence(key)));
    if (reads.size() > 1) {
      var _ = transaction.readAhead(reads);
    }
  }

  @Override
  public void put(Key key, byte[] value) {
    transaction.put(key, value, transaction.readTimestamp());
  }

  /// The row relies on no read. Without a snapshot, a distant range can draw the commit's.
  @Override
  public void putNumbered(Key key, byte[] value) {
    if (checksAtCommit && transaction.hasDistantNodes()) {
      transaction.put(key, value, null);
    } else {
      put(key, value);
    }
  }

  @Override
  public @Nullable Key insert(List<KeyValue> entries) {
    if (!checksAtCommit) {
      List<Key> keys = Each.map(entries, KeyValue::key);
      List<byte @Nullable []> present =
          isReadCommitted() ? claims().claim(keys, WaitPolicy.WAIT) : check(keys, Locking.TO_WRITE);
      for (int i = 0; i < keys.size(); i++) {
        if (present.get(i) != null) {
          return keys.get(i);
        }
      }
    }
    try {
      for (KeyValue entry : entries) {
        byte[] value = entry.value();
        if (value == null) {
          throw new AssertionError("an inserted entry has a value");
        }
        transaction.insert(entry.key(), value);
      }
      return null;
    } catch (ConditionFailedException failure) {
      if (!Each.any(entries, entry -> entry.key().equals(failure.key()))) {
        throw failure; // an earlier flush has failed, whose key may be of another table
      }
      return failure.key();
    }
  }

  @Override
  public void delete(Key key) {
    transaction.delete(key, transaction.readTimestamp());
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    transaction.moved(from, outcome);
  }

  @Override
  public void writeRemoval(Key key) {
    transaction.putRemoval(key);
  }

  @Override
  public void writeEntry(Key key, byte @Nullable [] value) {
    if (value == null) {
      transaction.delete(key, null);
    } else {
      transaction.put(key, value, null);
    }
  }

  @Override
  public <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads) {
    T result = transaction.withoutValidation(reads);
    transaction.addReads(List.of(witness), null, guards);
    return result;
  }

  private record ClaimsSince(Transaction transaction, long step, long moves) implements Claims {
    @Override
    public List<byte @Nullable []> claim(List<Key> keys, WaitPolicy policy) {
      return transaction.atPresent(() -> transaction.claim(keys, policy));
    }

    @Override
    public boolean haveMoved() {
      return transaction.moves() != moves;
    }

    @Override
    public void giveBackAll() {
      transaction.unlockSince(step);
    }

    @Override
    public boolean upgrade(List<Key> rows, Set<Key> leaving) {
      return transaction.upgradeLocks(rows, leaving, step);
    }

    @Override
    public void giveBackUnwritten(List<Key> keys) {
      transaction.unlockUnwritten(keys, step);
    }
  }

  private record CursorChunks(ScanCursor cursor) implements Chunks {
    @Override
    public @Nullable Chunk next(long rowsMax) {
      try {
        ScanChunk next = cursor.next(rowsMax);
        return next == null ? null : chunk(next);
      } catch (ProgramFailedException failure) {
        throw SqlFailures.decode(failure.error());
      }
    }

    @Override
    public long visited() {
      return cursor.visited();
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}
