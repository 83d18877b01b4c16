package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.cleanup.SpanSweep;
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

  private final TransactionState state;
  private final WrittenSpans written = new WrittenSpans();
  private @Nullable Key anchor;
  private @Nullable Heartbeat heartbeat;
  private @Nullable Running running;
  private @Nullable String doom;
  private Timestamp highest = Timestamp.ZERO;

  /// @param unseenUpTo no reader at this position or below sees one of its writes
  private record Running(
      Flush flush, int unseenUpTo, CompletableFuture<Timestamp> done, Cancellation cancellation) {
    boolean writesIn(KeySpan span) {
      List<Write> ascending = flush.layers().getFirst();
      Write start = new Write(span.start(), null, 0, false, null, null);
      int found = Collections.binarySearch(ascending, start, Comparator.comparing(Write::key));
      int next = found >= 0 ? found : -found - 1;
      return next < ascending.size() && span.contains(ascending.get(next).key());
    }
  }

  WriteThrough(TransactionState state) {
    this.state = state;
  }

  boolean hasBegun() {
    return anchor != null;
  }

  /// Returns the key of the record, or null before the first flush.
  @Nullable Key anchor() {
    return anchor;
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

  /// Flushes the buffer and waits until the intents are in place.
  void flush() {
    startFlush();
    awaitFlush();
  }

  /// Waits for the previous flush, then starts one with the buffer's contents.
  void startFlush() {
    startFlush(List.of());
  }

  /// Replaces the transaction's locks by intents if there are too many. Call it before a locking
  /// read.
  void limitLocks() {
    if (state.held.areMany()) {
      awaitFlush();
      List<Request.Lock> locks = state.held.surplus();
      if (!locks.isEmpty()) {
        startFlush(locks);
      }
    }
  }

  /// The locks must be in key order.
  private void startFlush(List<Request.Lock> locks) {
    failIfDoomed();
    awaitFlush();
    if (state.buffer.isEmpty() && locks.isEmpty()) {
      return;
    }
    // A read cannot be trusted before the record exists, and lock intents have no sequence.
    int unseenUpTo = hasBegun() && locks.isEmpty() ? state.buffer.firstSequence() - 1 : -1;
    Flush flush = takeBuffer(locks);
    Running started = new Running(flush, unseenUpTo, new CompletableFuture<>(), new Cancellation());
    running = started;
    state
        .gateway
        .scheduler()
        .spawn(
            "flush",
            Work.inherit(() -> {
              try {
                started.done.complete(flush.run(state, started.cancellation));
              } catch (RuntimeException | Error e) {
                started.done.completeExceptionally(e);
              }
            }));
  }

  private Flush takeBuffer(List<Request.Lock> locks) {
    TransactionHeader header = state.header(); // first, since abandon() needs an id
    Key creates =
        anchor != null ? null : state.buffer.isEmpty() ? locks.getFirst().key() : header.anchor();
    if (creates != null) {
      anchor = creates;
      // Heartbeats start now, because other transactions meet the first intents long before the
      // flush ends.
      heartbeat = new Heartbeat(state.gateway, creates, header.id());
      header = state.header();
    }
    NavigableSet<Integer> positions = state.positions();
    List<List<Write>> layers = List.of(List.of());
    if (!state.buffer.isEmpty()) {
      layers = state.buffer.layers(positions);
      written.add(
          layers.getFirst(), state.buffer.firstSequence() - 1, state.buffer.position(), positions);
    }
    written.addLocks(locks.stream().map(Request.Lock::key).toList());
    Map<Key, Timestamp> lockedSince = state.held.handToIntents(layers.getFirst(), locks);
    state.buffer.forgetSent();
    List<Integer> live = positions.size() > LIVE_SEQUENCES_MAX ? List.of() : List.copyOf(positions);
    return new Flush(header.withLiveSequences(live), layers, locks, lockedSince, creates);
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
      state.held.intentsWritten();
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

  /// Returns false if the statement was cancelled first.
  private boolean await(CompletableFuture<?> done) {
    Cancellation.enter(state.cancellation);
    try {
      while (!done.isDone() && !state.cancellation.isCancelled()) {
        var _ = state.gateway.clock().await(done, WAIT_ROUND);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Cancellation.exit(state.cancellation);
    }
    return done.isDone();
  }

  /// Removes the writes after a position from the flushed intents.
  void trim(int above) {
    failIfDoomed();
    List<Request> requests = new ArrayList<>();
    for (KeySpan span : written.takeAfter(above)) {
      requests.add(new Request.TrimIntents(span, above, state.buffer.position()));
    }
    if (requests.isEmpty()) {
      return;
    }
    awaitFlush();
    doom = "a rollback to a savepoint did not finish"; // cleared on success
    Gateway gateway = state.gateway;
    Answer answer =
        new SpanSweep(gateway.sender(), state.lastHeader(), gateway.limits().requestBudget(), null)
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
      beating.requireAlive(state.deadline(), state.cancellation);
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
    state.gateway.cleanup().abandoned(state.lastHeader(), at, written(), quiet);
  }
}
