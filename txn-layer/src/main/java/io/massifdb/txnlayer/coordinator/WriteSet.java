package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.WriteBufferFullException;
import io.massifdb.txnlayer.footprint.CommitPlan;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Owns a transaction's writes: those in its buffer, those that were flushed as intents, and the
/// keys that its rows have left. Readers get their headers here, because a header names the anchor
/// and must not overtake a flush. Confined to the transaction's thread.
final class WriteSet {
  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteBuffer buffer = new WriteBuffer();
  private final WriteThrough intents;
  private final VacatedKeys vacated;

  WriteSet(TransactionContext context, Statements statements, Timestamps timestamps) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.intents = new WriteThrough(context, statements, timestamps, buffer);
    this.vacated = new VacatedKeys(buffer);
  }

  // ---- what a read sees

  /// Returns the current position. Later writes have higher sequences.
  int position() {
    return buffer.position();
  }

  /// Returns whether nothing is left that was written, in the buffer or as an intent.
  boolean isEmpty() {
    return buffer.isEmpty() && !hasFlushed();
  }

  boolean isBufferEmpty() {
    return buffer.isEmpty();
  }

  /// Returns the newest buffered write of the key at or below the position.
  WriteBuffer.@Nullable Write visible(Key key, int position) {
    return buffer.visible(key, position);
  }

  boolean isBuffered(Key key) {
    return buffer.visible(key, Integer.MAX_VALUE) != null;
  }

  boolean isAnyBuffered(KeySpan span) {
    return !buffer.overlay(span, Integer.MAX_VALUE, 1, false).isEmpty();
  }

  /// See [WriteBuffer#overlay(KeySpans, int, int, boolean)].
  List<KeyValue> overlay(KeySpans spans, int position, int limit, boolean fromEnd) {
    return buffer.overlay(spans, position, limit, fromEnd);
  }

  boolean hasFlushed() {
    return intents.hasBegun();
  }

  int flushes() {
    return buffer.flushes();
  }

  /// Returns false only if no flush has written the key.
  boolean mayHaveFlushed(Key key) {
    return intents.mayHaveFlushed(key);
  }

  /// See [WriteThrough#requireAlive].
  void requireAlive() {
    intents.requireAlive();
  }

  // ---- headers

  /// Returns the key at which the transaction's record is or will be stored.
  @Nullable Key anchor() {
    return intents.anchor();
  }

  TransactionHeader header() {
    return header(statements.view().position());
  }

  /// Returns a header that sees the transaction's writes up to `position`. It first waits for a
  /// flush in progress.
  TransactionHeader header(int position) {
    intents.awaitFlush();
    return timestamps.header(anchor(), position);
  }

  /// Like [#header(int)], at a timestamp other than the read timestamp.
  TransactionHeader headerAt(Timestamp at, int position) {
    intents.awaitFlush();
    return new TransactionHeader(timestamps.id(), anchor(), context.gateway.self(), at, position);
  }

  /// Like [#header(int)], but waits only as [WriteThrough#awaitFlushSeenBy] does.
  TransactionHeader scanHeader(int position, @Nullable KeySpan locked) {
    intents.awaitFlushSeenBy(position, locked);
    return timestamps.header(anchor(), position);
  }

  /// See [Timestamps#lastHeader].
  TransactionHeader lastHeader() {
    return timestamps.lastHeader(anchor());
  }

  // ---- writing

  /// Throws unless the row fits into one Raft command, and the disks have room for it.
  void admit(Key key, byte[] value) {
    long limit = context.gateway.limits().onePhaseBytesMax();
    if (key.length() + (long) value.length > limit) {
      throw new WriteBufferFullException(
          "row is too big: size " + value.length + ", maximum size " + limit);
    }
    context.gateway.sender().writeGate().requireOpen(key);
  }

  /// Throws if the disks have no room even for a deletion.
  void admitDeletion(Key key) {
    context.gateway.sender().writeGate().requireRoomToDelete(key);
  }

  /// A null value deletes.
  void put(Key key, byte @Nullable [] value, @Nullable Timestamp readAt) {
    buffer.put(key, value, readAt);
  }

  /// See [WriteBuffer#insert].
  void insert(Key key, byte[] value) {
    buffer.insert(key, value);
  }

  /// Replaces a conditional insert by a delete, after a read has checked its condition.
  void deleteChecked(Key key) {
    buffer.deleteChecked(key, timestamps.read());
  }

  /// Records how a row has left its key.
  void vacate(Key key, RowOutcome outcome) {
    vacated.add(key, outcome, hasFlushed());
  }

  /// Undoes the writes after the position.
  void truncate(int position) {
    context.lifecycle.raise(Lifecycle.Event.UNDO);
    buffer.truncate(position);
    vacated.truncate(position);
    intents.trim(position);
  }

  // ---- flushing

  void failIfDoomed() {
    intents.failIfDoomed();
  }

  void flushIfFull(WriteThrough.Locks locks) {
    TransactionLimits limits = context.gateway.limits();
    if (buffer.bytes() > (hasFlushed() ? limits.laterFlushBytes() : limits.bufferBytesMax())) {
      startFlush(locks, List.of());
    }
  }

  /// Flushes the buffer and waits until the intents are in place.
  void flush(WriteThrough.Locks locks) {
    startFlush(locks, List.of());
    awaitFlush();
  }

  /// Starts the only flush of a transaction, which knows where each row has ended up.
  void startOnlyFlush(WriteThrough.Locks locks) {
    intents.startFlush(locks, List.of(), vacated.outcomes());
  }

  /// See [WriteThrough#startFlush].
  void startFlush(WriteThrough.Locks locks, List<Request.Lock> lockIntents) {
    intents.startFlush(locks, lockIntents, Map.of());
  }

  void awaitFlush() {
    intents.awaitFlush();
  }

  // ---- the end

  /// See [VacatedKeys#leaveTraces].
  void leaveTraces() {
    vacated.leaveTraces();
  }

  /// Returns the plan of a commit that has not flushed.
  ///
  /// @param confirmed see [HeldLocks#toConfirm]
  CommitPlan plan(Map<Key, ConfirmedLock> confirmed) {
    return CommitPlan.of(buffer, vacated.outcomes(), confirmed);
  }

  /// Returns the intents and the record, for the commit of a transaction that has flushed.
  WriteThrough intents() {
    return intents;
  }

  /// See [WriteThrough#abandon].
  void abandon() {
    intents.abandon();
  }
}
