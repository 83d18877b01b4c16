package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Prepares a transaction, so that it can commit at any later timestamp (R15, R16):
///
/// 1. It flushes the writes as intents under a PENDING record.
/// 2. It stores locks on all that the commit would validate, and on the locked rows. If the flush
///    is held up, this step runs beside it.
/// 3. It has the transaction listed.
/// 4. It validates the reads at a new timestamp. The locks keep them valid from then on.
/// 5. It makes the record PREPARED.
///
/// An instance serves one call. Confined to the transaction's thread.
final class Preparer {
  /// The anchor of every transaction that writes nothing. The catalog stores nothing under it.
  private static final Key ANCHOR_WITHOUT_WRITES =
      Keys.append(Keys.CATALOG_START, new byte[] {(byte) 0xFE});

  private static final int RECORD_SPANS_MAX = 1_000;
  private static final int LOCKS_PER_ROUND = 2_000;

  /// A flush that takes longer may be waiting for another transaction.
  private static final Duration FLUSH_HEAD_START = Duration.ofMillis(100);

  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final LockingGets gets;
  private final Refresher refresher;

  /// A transaction without writes takes effect at its snapshot, so its reads need no locks.
  private final boolean hasWrites;

  /// The strongest lock that each span has got, or that an intent stands for.
  private final Map<KeySpan, LockStrength> held = new HashMap<>();

  /// Covers all that must be resolved in the end.
  private final ReadSpans touched = new ReadSpans(RECORD_SPANS_MAX);

  Preparer(
      TransactionContext context,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      LockingGets gets,
      Refresher refresher) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.gets = gets;
    this.refresher = refresher;
    this.hasWrites = !writes.isEmpty();
  }

  void prepare(Function<TransactionToken, KeyValue> listing) {
    try {
      KeyValue listed;
      try {
        writeIntentsAndLocks();
        listed = listing.apply(token());
        validate();
      } catch (RuntimeException e) {
        abort();
        throw e;
      }
      changeRecord(listed);
    } finally {
      writes.intents().stopHeartbeat();
    }
  }

  private void writeIntentsAndLocks() {
    List<Request> turns = reads.checks().commitLocks(writes::isAnyBuffered);
    if (!turns.isEmpty()) {
      var _ = gets.send(writes.header(), turns); // The prepare is still correct after a refusal.
    }
    // Only the buffer tells which keys need no lock beside their intent.
    Map<KeySpan, LockStrength> missing = missingLocks();
    if (!hasWrites) {
      writes.intents().beginWithoutIntents(ANCHOR_WITHOUT_WRITES);
    } else if (writes.hasFlushed()) {
      try {
        writes.startFlush(locks, List.of());
      } finally {
        writes.intents().written().forEach(this::touch);
      }
    } else {
      // The spans of a flush would reach across all ranges between a few keys.
      writes.plan(Map.of()).written(context.gateway.limits().stagedKeysMax()).forEach(this::touch);
      writes.startOnlyFlush(locks);
    }
    // The transaction that holds up the flush may also have written what this one has read. The
    // locks find that out, so that the prepare does not wait only to fail afterwards.
    if (!refresher.isPatient() && writes.intents().isFlushingAfter(FLUSH_HEAD_START)) {
      lock(missing);
      writes.awaitFlush();
    } else {
      writes.awaitFlush();
      lock(missing);
    }
  }

  /// The new timestamp also proves that the gateway's leases outlasted the listing.
  private void validate() {
    while (true) {
      Timestamp last = writes.lastHeader().readTimestamp();
      Timestamp now = timestamps.allocate();
      if (!refresher.refreshForCommit(hasWrites ? now : last)) {
        throw Committer.conflict();
      }
      // A check that was repeated may have read other spans than before.
      Map<KeySpan, LockStrength> missing = missingLocks();
      if (missing.isEmpty()) {
        timestamps.moveTo(now);
        return;
      }
      lock(missing);
    }
  }

  private Map<KeySpan, LockStrength> missingLocks() {
    Map<KeySpan, LockStrength> missing = new LinkedHashMap<>();
    BiConsumer<KeySpan, LockStrength> need =
        (span, strength) -> {
          WriteBuffer.Write write =
              span.isPoint() ? writes.visible(span.start(), Integer.MAX_VALUE) : null;
          if (write != null) {
            held.put(
                span,
                write.value() == null ? LockStrength.EXCLUSIVE : LockStrength.NO_KEY_EXCLUSIVE);
          }
          if (strength.compareTo(held.getOrDefault(span, LockStrength.SPECULATIVE)) > 0) {
            missing.merge(span, strength, (one, other) -> one.compareTo(other) > 0 ? one : other);
          }
        };
    locks.forEach(need);
    if (hasWrites) {
      reads.validatedSpans().forEach(it -> need.accept(it.span(), LockStrength.SHARED));
      reads.checks().reads().forEach(it -> need.accept(it.span(), LockStrength.SHARED));
      reads.partialReads().forEach(it -> need.accept(KeySpan.of(it.key()), LockStrength.SHARED));
      reads.parents().keySet().forEach(it -> need.accept(KeySpan.of(it), LockStrength.KEY_SHARED));
      reads
          .manyParents()
          .spans
          .all()
          .forEach(it -> need.accept(it.span(), LockStrength.KEY_SHARED));
    }
    return missing;
  }

  private void lock(Map<KeySpan, LockStrength> missing) {
    held.putAll(missing);
    missing.keySet().forEach(this::touch);
    Deque<Request> open = new ArrayDeque<>();
    missing.forEach((span, strength) ->
        open.add(new Request.PrepareLock(span, strength, refresher.isPatient())));
    while (!open.isEmpty()) {
      List<Request> round = new ArrayList<>();
      while (round.size() < LOCKS_PER_ROUND && !open.isEmpty()) {
        round.add(open.removeFirst());
      }
      for (RoutedAnswer routed :
          context.sendWaitingForLocks(writes.lastHeader(), round, context.cancellation)) {
        if (routed.answer() instanceof Answer.Partial(Key resume)
            && routed.request() instanceof Request.PrepareLock rest) {
          open.add(rest.over(new KeySpan(resume, rest.span().end())));
        } else if (routed.answer().equals(Answer.Refused.UNDECIDED)) {
          throw Refusals.exception(Answer.Refused.UNDECIDED);
        } else if (!refresher.isValid(routed.answer())) {
          throw Committer.conflict();
        }
      }
    }
  }

  private void touch(KeySpan span) {
    touched.add(span, Timestamp.ZERO);
  }

  private List<KeySpan> touchedSpans() {
    return touched.all().stream().map(ReadSpans.ReadSpan::span).toList();
  }

  private TransactionToken token() {
    return new TransactionToken(timestamps.id(), Objects.requireNonNull(writes.anchor()));
  }

  private OwnRecord record() {
    return new OwnRecord(context.gateway, writes.lastHeader(), token().anchor(), touchedSpans());
  }

  /// Only this gateway could make the record PREPARED, so the transaction has failed even if the
  /// record does not answer.
  private void abort() {
    writes.intents().cancelFlush();
    if (writes.hasFlushed() && record().abort() instanceof TransactionOutcome.Aborted) {
      cleanUp();
    }
  }

  private void cleanUp() {
    context.gateway.cleanup().decided(writes.lastHeader(), null, touchedSpans());
  }

  private void changeRecord(KeyValue listed) {
    OwnRecord record = record();
    Answer answer = record.end(new CommitForm.Prepared(touchedSpans(), listed));
    if (!(answer instanceof Answer.State)) {
      answer = record.abortUnlessPrepared();
    }
    if (answer instanceof Answer.State) {
      return;
    }
    switch (OwnRecord.outcome(answer)) {
      // Another session has found it prepared, and committed it.
      case TransactionOutcome.Committed _ -> {}
      case TransactionOutcome.Aborted _ -> {
        cleanUp();
        throw new TransactionAbortedException("the transaction was aborted before it was prepared");
      }
      case TransactionOutcome.Unknown(String message) ->
          throw new CommitAmbiguousException(
              token(), "it is unknown whether the transaction is prepared: " + message);
    }
  }
}
