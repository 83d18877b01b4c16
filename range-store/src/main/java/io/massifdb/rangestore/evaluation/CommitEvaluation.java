package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.StagedWrite;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates the coordinator's requests to its own record, the [CommitForm]s (R5, R10). A commit
/// that is impossible at S leaves the record PENDING and finishing, with a fresh F allocated under
/// the latches. From then on readers wait, and cannot push it again. All forms are idempotent: a
/// retry finds the first request's result and gets the same answer.
///
/// An instance serves one evaluation. The batch's writes are planned but not yet written when it is
/// called.
final class CommitEvaluation {
  private final BatchEvaluation evaluation;
  private final Key anchor;
  private final Key recordKey;
  private final List<PlannedWrite> writes;
  private final Answer[] answers;

  CommitEvaluation(
      BatchEvaluation evaluation, Key anchor, List<PlannedWrite> writes, Answer[] answers) {
    this.evaluation = evaluation;
    this.anchor = anchor;
    this.writes = writes;
    this.answers = answers;
    recordKey = LocalKeys.record(anchor, evaluation.own());
  }

  /// Returns null if a conflict was recorded.
  @Nullable Answer end(CommitForm form) {
    TransactionRecord record =
        evaluation.lease.written().hasNoRecord(anchor, evaluation.own())
            ? null
            : evaluation.reader.record(anchor, evaluation.own());
    Answer settled = settled(record, form);
    if (settled != null) {
      return settled;
    }
    evaluation.lease.liveness().heard(recordKey);
    return switch (form) {
      case CommitForm.OnePhase onePhase -> onePhase(record, onePhase);
      case CommitForm.Stage stage -> stage(record, stage);
      case CommitForm.Pending _ -> pending(record);
      case CommitForm.Prepared prepared -> prepare(record, prepared);
      case CommitForm.Commit commit -> commit(record, commit);
      case CommitForm.Abort _ -> abort();
    };
  }

  /// Returns the answer for a transaction that has ended, is prepared or can no longer get a
  /// record, and otherwise null.
  private @Nullable Answer settled(@Nullable TransactionRecord record, CommitForm form) {
    return switch (record) {
      case TransactionRecord.Committed committed ->
          evaluation.discard(new Answer.AlreadyCommitted(committed.at()));
      case TransactionRecord.Aborted _ -> evaluation.discard(new Answer.Aborted());
      // Users may have seen it listed, so not even its coordinator may abort it.
      case TransactionRecord.Prepared prepared ->
          evaluation.discard(new Answer.State(new RecordState.Prepared(prepared.spans())));
      case null -> withoutRecord(form);
      case TransactionRecord.Pending _, TransactionRecord.Staging _ -> null;
    };
  }

  private @Nullable Answer withoutRecord(CommitForm form) {
    TransactionId own = evaluation.own();
    boolean searched = writes.stream().anyMatch(write -> write.key().equals(anchor));
    Timestamp committed = searched ? null : evaluation.reader.ownVersion(anchor, own);
    if (committed != null) {
      return evaluation.discard(new Answer.AlreadyCommitted(committed));
    }
    Timestamp threshold = evaluation.state().traceThreshold();
    if (threshold.equals(Timestamp.ZERO) || own.begin().isAfter(threshold)) {
      return null;
    }
    if (own.begin().compareTo(evaluation.state().gcThreshold()) <= 0) {
      // It may have committed, and its version may have been collected since.
      return evaluation.discard(
          new Answer.Unknown("transaction is below the garbage collection threshold"));
    }
    return form instanceof CommitForm.Abort
        ? evaluation.discard(new Answer.Aborted())
        : evaluation.refuse(Answer.Reason.ABORTED, "transaction is below the record threshold");
  }

  private @Nullable Answer onePhase(@Nullable TransactionRecord record, CommitForm.OnePhase form) {
    switch (record) {
      case null -> {}
      case TransactionRecord.Pending pending when pending.finishing() -> {
        writeIntents();
        return new Answer.Pushed(pending.at());
      }
      case TransactionRecord.Pending _, TransactionRecord.Staging _ -> {
        return invalid("one-phase commit of a transaction with a record");
      }
      case TransactionRecord.Committed _,
          TransactionRecord.Aborted _,
          TransactionRecord.Prepared _ ->
          throw new AssertionError("settled before");
    }
    if (writes.stream().anyMatch(write -> !write.needsWrite())) {
      return invalid("one-phase commit of a transaction that has written intents");
    }
    Timestamp at = evaluation.readTimestamp();
    if (fits(at)) {
      return expired(at, form.expiry()) ? refuseExpired() : commitInPlace(at);
    }
    Timestamp fresh = evaluation.fresh.get();
    if (expired(fresh, form.expiry())) {
      return refuseExpired();
    }
    // A split may have moved some of the read spans to another range.
    boolean readsElsewhere =
        form.readsElsewhere()
            || !form.reads().stream().allMatch(evaluation.state().span()::contains);
    List<RefreshPage> pages = readsElsewhere ? null : inOnePage(form.reads(), at);
    if (pages == null) {
      return push(fresh);
    }
    for (RefreshPage page : pages) {
      Answer refused = page.validate(fresh);
      if (refused != null || evaluation.conflict() != null) {
        return refused;
      }
    }
    form.reads().forEach(span -> evaluation.lease.cache().add(span, fresh, evaluation.own()));
    return commitInPlace(fresh);
  }

  /// Returns null for larger reads. They are left to the gateway, which refreshes them page by
  /// page.
  private @Nullable List<RefreshPage> inOnePage(List<KeySpan> reads, Timestamp from) {
    List<RefreshPage> pages = new ArrayList<>();
    for (KeySpan span : reads) {
      RefreshPage page = RefreshPage.leading(evaluation, span, from);
      if (page == null || !page.span().equals(span)) {
        return null;
      }
      pages.add(page);
    }
    return pages;
  }

  private Answer commitInPlace(Timestamp at) {
    WriteEvaluation.commit(evaluation, writes, at);
    for (PlannedWrite write : writes) {
      answers[write.index()] = write.answer(at);
    }
    evaluation.lease.liveness().forget(recordKey);
    return new Answer.Committed(at);
  }

  private Answer stage(@Nullable TransactionRecord record, CommitForm.Stage form) {
    Timestamp at = evaluation.readTimestamp();
    switch (record) {
      case TransactionRecord.Pending pending when pending.finishing() -> {
        writeIntents();
        return new Answer.Pushed(pending.at());
      }
      case TransactionRecord.Staging staging -> {
        if (!staging.at().equals(at)) {
          return invalid("staged at another timestamp before");
        }
        writeIntents();
        return new Answer.Staged();
      }
      case null -> {}
      case TransactionRecord.Pending _ -> {}
      case TransactionRecord.Committed _,
          TransactionRecord.Aborted _,
          TransactionRecord.Prepared _ ->
          throw new AssertionError("settled before");
    }
    if (fits(at)) {
      if (expired(at, form.expiry())) {
        return refuseExpired();
      }
      put(new TransactionRecord.Staging(at, form.writes(), form.flushed()));
      writeIntents();
      return new Answer.Staged();
    }
    Timestamp fresh = evaluation.fresh.get();
    return expired(fresh, form.expiry()) ? refuseExpired() : push(fresh);
  }

  private Answer prepare(@Nullable TransactionRecord record, CommitForm.Prepared form) {
    if (!writes.isEmpty()
        || !(record instanceof TransactionRecord.Pending pending)
        || pending.finishing()) {
      return invalid("only a pending transaction whose writes are in place can be prepared");
    }
    put(new TransactionRecord.Prepared(form.spans(), form.listing()));
    evaluation.lease.liveness().forget(recordKey);
    return new Answer.State(new RecordState.Prepared(form.spans()));
  }

  private Answer pending(@Nullable TransactionRecord record) {
    if (record instanceof TransactionRecord.Staging) {
      return invalid("the transaction is staged");
    }
    if (record == null) {
      put(new TransactionRecord.Pending(false, evaluation.readTimestamp()));
    }
    writeIntents();
    return new Answer.Done();
  }

  private Answer commit(@Nullable TransactionRecord record, CommitForm.Commit form) {
    Timestamp at = form.at();
    if (!writes.isEmpty()) {
      return invalid("writes in the batch of a commit");
    }
    if (expired(at, form.expiry())) {
      return refuseExpired();
    }
    return switch (record) {
      case null -> invalid("commit of a transaction without a record");
      case TransactionRecord.Staging staging when at.isBefore(staging.at()) ->
          invalid("commit below the staged timestamp");
      case TransactionRecord.Staging _ -> committed(form);
      case TransactionRecord.Pending pending when pending.finishing() ->
          at.isBefore(pending.at()) ? new Answer.Pushed(pending.at()) : committed(form);
      case TransactionRecord.Pending _ when at.isAfter(floor()) -> committed(form);
      case TransactionRecord.Pending _ -> push(evaluation.fresh.get());
      case TransactionRecord.Committed _,
          TransactionRecord.Aborted _,
          TransactionRecord.Prepared _ ->
          throw new AssertionError("settled before");
    };
  }

  private Answer committed(CommitForm.Commit form) {
    put(new TransactionRecord.Committed(form.at(), form.writes()));
    evaluation.lease.liveness().forget(recordKey);
    return new Answer.Committed(form.at());
  }

  /// Returns the COMMITTED record for a staged one, with the spans to resolve before it may be
  /// removed.
  static TransactionRecord committed(TransactionRecord.Staging staging) {
    List<KeySpan> spans = new ArrayList<>(staging.flushed());
    for (StagedWrite write : staging.writes()) {
      spans.add(KeySpan.of(write.key()));
    }
    return new TransactionRecord.Committed(staging.at(), spans);
  }

  private Answer abort() {
    put(new TransactionRecord.Aborted());
    evaluation.lease.liveness().forget(recordKey);
    return new Answer.Aborted();
  }

  private boolean fits(Timestamp at) {
    return at.isAfter(floor()) && writes.stream().allMatch(write -> write.sitsAtOrBelow(at));
  }

  /// The transaction must commit above this, because readers were allowed to ignore its intents up
  /// to it.
  private Timestamp floor() {
    return evaluation.lease.cache().floor(recordKey);
  }

  private Answer push(Timestamp fresh) {
    put(new TransactionRecord.Pending(true, fresh));
    writeIntents();
    return new Answer.Pushed(fresh);
  }

  private void put(TransactionRecord record) {
    evaluation.writer.record(anchor, evaluation.own(), record);
  }

  private void writeIntents() {
    WriteEvaluation.writeIntents(evaluation, writes, anchor, answers);
  }

  private static boolean expired(Timestamp at, Timestamp expiry) {
    return at.compareTo(expiry) >= 0;
  }

  private Answer refuseExpired() {
    return evaluation.refuse(
        Answer.Reason.DESCRIPTOR_EXPIRED, "the commit would outlive a descriptor lease");
  }

  private Answer invalid(String message) {
    return evaluation.refuse(Answer.Reason.INVALID, message);
  }
}
