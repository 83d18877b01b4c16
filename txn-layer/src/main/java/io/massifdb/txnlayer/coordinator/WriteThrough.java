package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.cleanup.SpanSweep;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.footprint.WriteBuffer.Write;
import io.massifdb.txnlayer.footprint.WrittenSpans;
import io.massifdb.txnlayer.routing.Cancellation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Flushes a full write buffer as intents before the commit.
///
/// The first flush creates a PENDING record in the command that writes the anchor's intent, and
/// heartbeats keep that record alive. From then on the anchor is fixed, the commit takes two
/// rounds, a read's result is valid only while the record is known to be alive (F28), and a
/// rollback to a savepoint trims the intents (F30).
///
/// One flush at a time runs in the background while the statement fills the next buffer. Every
/// other request of the transaction first waits for it, and throws its error. The exception is a
/// scan that cannot see the flush's writes, such as that of the statement which makes them.
///
/// After a failed flush the transaction can only roll back, because some writes may still be in
/// flight to keys where nothing could stop them. Confined to the transaction's thread.
final class WriteThrough {
  private static final Duration WAIT_ROUND = Duration.ofSeconds(10);

  /// Bounds the live positions that every batch of a flush carries. With more, intents keep all
  /// their values.
  private static final int LIVE_SEQUENCES_MAX = 1_000;

  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteBuffer buffer;

  private final WrittenSpans written = new WrittenSpans();
  private @Nullable Key anchor;
  private @Nullable Heartbeat heartbeat;
  private @Nullable Running running;
  private @Nullable String doom;
  private Timestamp highest = Timestamp.ZERO;

  /// The highest sequence of an erasure of which a copy may still be in flight; 0 for none.
  private int lostErasure;

  /// The row locks of the transaction, which a flush replaces by intents.
  interface Locks {
    /// Drops the locks and guards of keys that are about to get intents. Returns the locks that the
    /// writes must confirm.
    Map<Key, ConfirmedLock> handToIntents(List<Write> writes, List<Request.Lock> lockIntents);

    /// Forgets the locks whose intents are now in place. Until now a new leaseholder had to be able
    /// to reclaim them.
    void intentsWritten();
  }

  /// @param unseenUpTo no reader at this position or below sees one of its writes
  private record Running(
      Flush flush,
      Locks replaced,
      int unseenUpTo,
      CompletableFuture<Timestamp> done,
      Cancellation cancellation) {
    boolean writesIn(KeySpan span) {
      List<Write> ascending = flush.layers().getFirst();
      Write start = new Write(span.start(), null, 0, false, null, null);
      int found = Collections.binarySearch(ascending, start, Comparator.comparing(Write::key));
      int next = found >= 0 ? found : -found - 1;
      return next < ascending.size() && span.contains(ascending.get(next).key());
    }
  }

  WriteThrough(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteBuffer buffer) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.buffer = buffer;
  }

  boolean hasBegun() {
    return anchor != null;
  }

  /// Returns the key at which the record is stored or, before the first flush, would be.
  @Nullable Key anchor() {
    return anchor != null ? anchor : buffer.firstKey();
  }

  /// Returns the highest timestamp of an intent, which is a lower bound for the commit timestamp.
  Timestamp highest() {
    return highest;
  }

  List<KeySpan> written() {
    return written.all();
  }

  /// Returns false only if no flush has written the key.
  boolean mayHaveFlushed(Key key) {
    return written.cover(key);
  }

  void failIfDoomed() {
    if (doom != null) {
      throw new TransactionAbortedException(
          "an earlier flush of the transaction's writes failed: " + doom);
    }
  }

  /// Waits for the previous flush, then starts one with the buffer's contents.
  ///
  /// @param locks further keys that get lock-only intents, in key order
  void startFlush(Locks held, List<Request.Lock> locks, Map<Key, RowOutcome> outcomes) {
    failIfDoomed();
    awaitFlush();
    if (buffer.isEmpty() && locks.isEmpty()) {
      return;
    }
    // A read cannot be trusted before the record exists, and lock intents have no sequence.
    int unseenUpTo = hasBegun() && locks.isEmpty() ? buffer.firstSequence() - 1 : -1;
    Flush flush = takeBuffer(held, locks, outcomes);
    Running started =
        new Running(flush, held, unseenUpTo, new CompletableFuture<>(), new Cancellation());
    running = started;
    context
        .gateway
        .scheduler()
        .spawn(
            "flush",
            Work.inherit(() -> {
              try {
                started.done.complete(flush.run(context, started.cancellation));
              } catch (RuntimeException | Error e) {
                started.done.completeExceptionally(e);
              }
            }));
  }

  /// Creates the record of a transaction that has nothing to flush, at a key that it does not
  /// write.
  void beginWithoutIntents(Key at) {
    TransactionHeader header = timestamps.lastHeader(at);
    anchor = at;
    heartbeat = new Heartbeat(context.gateway, at, header.id());
    List<Request> create = List.of(new Request.EndTransaction(at, new CommitForm.Pending()));
    var _ =
        Flush.placedAt(
            WriteRoundResult.of(context.sendWaitingForLocks(header, create, context.cancellation)),
            context.cancellation);
  }

  private Flush takeBuffer(Locks held, List<Request.Lock> locks, Map<Key, RowOutcome> outcomes) {
    int position = statements.view().position();
    // The header comes first, since abandon() needs an id.
    TransactionHeader header = timestamps.header(anchor(), position);
    Key creates =
        anchor != null ? null : buffer.isEmpty() ? locks.getFirst().key() : header.anchor();
    if (creates != null) {
      anchor = creates;
      timestamps.drawOnlyAtGateway();
      // Heartbeats start now, because other transactions meet the first intents long before the
      // flush ends.
      heartbeat = new Heartbeat(context.gateway, creates, header.id());
      header = timestamps.header(anchor(), position);
    }
    NavigableSet<Integer> positions = statements.livePositions();
    List<List<Write>> layers = List.of(List.of());
    if (!buffer.isEmpty()) {
      layers = buffer.layers(positions);
      written.add(layers.getFirst(), buffer.firstSequence() - 1, buffer.position(), positions);
    }
    written.addLocks(locks.stream().map(Request.Lock::key).toList());
    Map<Key, ConfirmedLock> confirmed = held.handToIntents(layers.getFirst(), locks);
    buffer.forgetSent();
    List<Integer> live = positions.size() > LIVE_SEQUENCES_MAX ? List.of() : List.copyOf(positions);
    return new Flush(header.withLiveSequences(live), layers, locks, confirmed, outcomes, creates);
  }

  /// Registers an erasure somewhere in the span, and returns its sequence. All other writes must be
  /// in place.
  int beginErasure(KeySpan span) {
    int sequence = buffer.takeSequence();
    written.add(span, sequence, statements.livePositions());
    return sequence;
  }

  void erasurePlaced(Timestamp at) {
    highest = Timestamp.max(highest, at);
  }

  /// Notes that a copy of the erasure may yet arrive. It then deletes only rows that the statement
  /// deletes anyway, but nothing would stop it if the statement were undone (R20).
  void erasureLost(int sequence) {
    lostErasure = sequence;
  }

  /// Like [#awaitFlush], unless a scan can run beside the flush.
  ///
  /// @param position the scan sees the writes up to it
  /// @param locked where the scan takes locks, or null. An intent that arrived later would replace
  ///   the lock on its key, although that may be the stronger of the two
  void awaitFlushSeenBy(int position, @Nullable KeySpan locked) {
    Running flush = running;
    if (flush != null
        && (doom != null
            || flush.done.isDone()
            || position > flush.unseenUpTo
            || (locked != null && flush.writesIn(locked)))) {
      awaitFlush();
    }
  }

  /// Blocks until all flushed writes are in place.
  void awaitFlush() {
    Running flush = running;
    if (flush == null) {
      return;
    }
    failIfDoomed();
    doom = "it was cancelled"; // cleared if the wait succeeds
    if (!await(flush.done)) {
      flush.cancellation.cancel();
      throw new TransactionCancelledException("canceling statement due to user request");
    }
    if (!flush.done.isCompletedExceptionally()) {
      highest = Timestamp.max(highest, flush.done.resultNow());
      running = null;
      flush.replaced.intentsWritten();
      doom = null;
      return;
    }
    Throwable failure = flush.done.exceptionNow();
    doom = failure instanceof TransactionException known ? known.text() : failure.toString();
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure instanceof ConditionFailedException && !highest.equals(Timestamp.ZERO)) {
      // The duplicate may exist only because an abort has removed a deletion that was flushed
      // earlier (F28).
      requireAlive();
    }
    throw (RuntimeException) failure;
  }

  /// Waits a while for the running flush, and returns whether it is still running.
  boolean isFlushingAfter(Duration wait) {
    Running flush = running;
    if (flush == null) {
      return false;
    }
    try {
      var _ = context.gateway.clock().await(flush.done, wait);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !flush.done.isDone();
  }

  /// Stops the running flush of a transaction that has failed, and waits for that. A write that
  /// went on would leave its intent behind the clean-up.
  void cancelFlush() {
    Running flush = running;
    if (flush != null) {
      flush.cancellation.cancel();
      var _ = await(flush.done);
    }
  }

  /// Returns false if the statement was cancelled first.
  private boolean await(CompletableFuture<?> done) {
    Cancellation.enter(context.cancellation);
    try {
      while (!done.isDone() && !context.cancellation.isCancelled()) {
        var _ = context.gateway.clock().await(done, WAIT_ROUND);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Cancellation.exit(context.cancellation);
    }
    return done.isDone();
  }

  /// Removes the writes after a position from the flushed intents.
  void trim(int above) {
    if (doom == null && above < lostErasure) {
      doom = "the reply to a deletion was lost, so it cannot be undone";
    }
    failIfDoomed();
    List<Request> requests = new ArrayList<>();
    for (KeySpan span : written.takeAfter(above)) {
      requests.add(new Request.TrimIntents(span, above, buffer.position()));
    }
    if (requests.isEmpty()) {
      return;
    }
    awaitFlush();
    doom = "a rollback to a savepoint did not finish"; // cleared on success
    Gateway gateway = context.gateway;
    Answer answer =
        new SpanSweep(
                gateway.sender(),
                timestamps.lastHeader(anchor()),
                gateway.limits().requestBudget(),
                null)
            .run(requests);
    if (!(answer instanceof Answer.Done)) {
      throw new TransactionUnavailableException(String.valueOf(answer));
    }
    doom = null;
  }

  /// Throws unless the transaction's intents are known to still exist. Call it after a read and
  /// before using its result (F28).
  void requireAlive() {
    Heartbeat beating = heartbeat;
    if (beating != null) {
      beating.requireAlive(context.deadline(), context.cancellation);
    }
  }

  void stopHeartbeat() {
    Heartbeat beating = heartbeat;
    heartbeat = null;
    if (beating != null) {
      beating.close();
    }
  }

  /// Rolls back: aborts the record and removes the intents, in the background.
  void abandon() {
    Key at = anchor;
    stopHeartbeat();
    if (at == null) {
      return;
    }
    Running flush = running;
    if (flush != null) {
      flush.cancellation.cancel();
    }
    CompletableFuture<?> quiet =
        flush == null ? CompletableFuture.completedFuture(null) : flush.done;
    context.gateway.cleanup().abandoned(timestamps.lastHeader(anchor()), at, written(), quiet);
  }
}
