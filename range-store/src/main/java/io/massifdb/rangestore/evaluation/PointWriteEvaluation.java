package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.kvapi.port.ScanEvaluator.RowChange;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.evaluation.PlannedWrite.Placement;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.versions.Version;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Rewrites a row with a program at the leaseholder. Under the latches, the newest version is the
/// right input whether the write goes at S or at a fresh F. So the new row is computed before that
/// choice, and nothing needs a refresh.
///
/// A retry finds the version that the first request wrote (R9), and reruns the program over the
/// version below it, which gives the same answer. A request that writes nothing leaves no version,
/// so it raises the floor at its record's key instead. A late duplicate, under this lease or a
/// later one, then finds the floor at or above its B and is refused, because the row may have
/// changed.
final class PointWriteEvaluation {
  /// A larger row or output is left to the gateway, which enforces the limit on rows.
  private static final long RESULT_BYTES_MAX = 3_400_000;

  private final ScanEvaluator programs;

  PointWriteEvaluation(ScanEvaluator programs) {
    this.programs = programs;
  }

  /// Adds the write, or its refusal, to `planned`. Returns the answer if the row stays unchanged,
  /// and null after a conflict or if something was planned.
  @Nullable Answer plan(
      BatchEvaluation evaluation, Request.PointWrite write, int index, List<PlannedWrite> planned) {
    Key key = write.key();
    Intent intent = evaluation.reader.intent(key);
    if (write.ofSnapshot()) {
      Answer missed = missed(evaluation, write, intent);
      if (missed != null && evaluation.isDiscarded()) {
        planned.add(
            new PlannedWrite(index, key, write.sequence(), null, new Placement.Ended(missed)));
        return null;
      }
      if (missed != null || evaluation.conflict() != null) {
        return missed;
      }
    }
    Version resolved = IntentEvaluation.resolveAnnounced(evaluation, key, intent);
    if (resolved != null) {
      intent = null;
    } else if (intent != null && !intent.isOf(evaluation.own())) {
      return evaluation.conflict(BatchEvaluation.Conflict.ofWrite(key, intent));
    }
    if (write.ofSnapshot() && evaluation.lockedByOthers.test(key, LockStrength.NO_KEY_EXCLUSIVE)) {
      return evaluation.conflict(BatchEvaluation.Conflict.ofWrite(Map.of()));
    }
    Version newest = resolved != null ? resolved : evaluation.reader.newest(key);
    evaluation.writer.foundNewest(key, newest);
    Answer ended =
        intent != null
            ? evaluation.refuse(Answer.Reason.INVALID, "a write program over an own intent")
            : ended(evaluation, write, newest);
    if (ended != null) {
      planned.add(new PlannedWrite(index, key, write.sequence(), null, new Placement.Ended(ended)));
      return null;
    }
    RowChange change;
    try {
      change = run(evaluation, write, newest);
    } catch (ScanEvaluator.ProgramFailure failure) {
      noteRead(evaluation, key, newest);
      Answer failed = evaluation.discard(new Answer.ProgramFailed(failure.error()));
      planned.add(
          new PlannedWrite(index, key, write.sequence(), null, new Placement.Ended(failed)));
      return null;
    }
    if (!change.writes()) {
      return new Answer.Rewritten(noteRead(evaluation, key, newest), 0, change.output());
    }
    if (change.value() == null) {
      evaluation.deletedByProgram = key;
      evaluation.attempt.rowOutcomes().note(key, evaluation.own(), RowOutcome.Gone.DELETED);
    }
    planned.add(
        new PlannedWrite(
            index,
            key,
            write.sequence(),
            change.value(),
            WriteEvaluation.place(evaluation, key, null, newest),
            change.output()));
    return null;
  }

  /// Returns the answer if other transactions are changing the key but the snapshot has no row left
  /// to change, and otherwise null.
  private @Nullable Answer missed(
      BatchEvaluation evaluation, Request.PointWrite write, @Nullable Intent intent) {
    Key key = write.key();
    Timestamp at = evaluation.readTimestamp();
    Version newest = evaluation.reader.newest(key);
    if (intent == null
        && (newest == null || !newest.timestamp().isAfter(at))
        && !evaluation.lockedByOthers.test(key, LockStrength.NO_KEY_EXCLUSIVE)) {
      return null;
    }
    DepartedRow departure = evaluation.departure(key, newest, intent);
    if (departure == null && wouldWrite(write, valueAt(evaluation, key, intent))) {
      return null;
    }
    if (intent != null && evaluation.attempt.hides(intent, at, evaluation.own())) {
      return evaluation.conflict(
          BatchEvaluation.Conflict.ofRead(Map.of(key, intent), at, WaitPolicy.WAIT));
    }
    // The intent may have turned out to be committed just now.
    boolean matched = wouldWrite(write, valueAt(evaluation, key, intent));
    if (departure == null && matched) {
      return null;
    }
    Answer ended = ended(evaluation, write, newest);
    if (ended != null) {
      return ended;
    }
    Answer none = new Answer.Rewritten(noteRead(evaluation, key, null), 0, RowChange.NONE.output());
    return matched && departure != null && departure.outcome() == RowOutcome.Gone.TO_OTHER_PARTITION
        ? evaluation.discard(new Answer.Outdated(departure))
        : none;
  }

  private static byte @Nullable [] valueAt(
      BatchEvaluation evaluation, Key key, @Nullable Intent intent) {
    return ReadEvaluation.valueAt(
            evaluation,
            intent,
            () -> evaluation.reader.newestAtOrBelow(key, evaluation.readTimestamp()))
        .value();
  }

  private boolean wouldWrite(Request.PointWrite write, byte @Nullable [] value) {
    try {
      return value != null
          && programs.change(write.program(), write.key().bytes(), value, 0).writes();
    } catch (ScanEvaluator.ProgramFailure _) {
      return true; // The run over the newest version decides.
    }
  }

  private RowChange run(
      BatchEvaluation evaluation, Request.PointWrite write, @Nullable Version over) {
    RowChange change =
        programs.change(
            write.program(),
            write.key().bytes(),
            over == null ? null : over.value(),
            evaluation.own().begin().value());
    byte[] value = change.value();
    long rowBytes = value == null ? 0 : (long) write.key().length() + value.length;
    if (Math.max(rowBytes, change.output().length) > RESULT_BYTES_MAX) {
      throw new ScanEvaluator.ProgramFailure(new byte[0], "the result is too large");
    }
    return change;
  }

  /// Returns an answer that ends the request before the program runs, or null.
  private @Nullable Answer ended(
      BatchEvaluation evaluation, Request.PointWrite write, @Nullable Version newest) {
    Timestamp begin = evaluation.own().begin();
    if (newest != null && newest.timestamp().compareTo(begin) >= 0) {
      Timestamp committed = evaluation.reader.ownVersion(write.key(), evaluation.own());
      if (committed != null) {
        return evaluation.discard(again(evaluation, write, committed));
      }
    }
    Answer tooOld = WriteEvaluation.tooOld(evaluation);
    if (tooOld != null) {
      return tooOld;
    }
    return evaluation.lease.cache().floor(recordKey(evaluation, write.key())).compareTo(begin) >= 0
        ? evaluation.refuse(
            Answer.Reason.ABORTED, "answered before, or the lease has changed since")
        : null;
  }

  private static Key recordKey(BatchEvaluation evaluation, Key anchor) {
    return LocalKeys.record(anchor, evaluation.own());
  }

  /// Recomputes the answer that the first request got.
  private Answer again(BatchEvaluation evaluation, Request.PointWrite write, Timestamp committed) {
    Version beneath =
        evaluation.reader.newestAtOrBelow(write.key(), new Timestamp(committed.value() - 1));
    try {
      RowChange change = run(evaluation, write, beneath);
      if (change.writes()) {
        return new Answer.Rewritten(committed, 1, change.output());
      }
    } catch (ScanEvaluator.ProgramFailure _) {
      // It did not fail the first time, so the answer is Unknown.
    }
    return new Answer.Unknown("the row that a repeated request rewrote is not there any more");
  }

  /// Records the read of an unchanged row: at S if that sees the newest version, and otherwise at
  /// F.
  private static Timestamp noteRead(BatchEvaluation evaluation, Key key, @Nullable Version newest) {
    Timestamp wanted = evaluation.readTimestamp();
    Timestamp at =
        newest == null || !newest.timestamp().isAfter(wanted) ? wanted : evaluation.fresh.get();
    evaluation.lease.cache().add(KeySpan.of(key), at, evaluation.own());
    evaluation
        .lease
        .cache()
        .add(KeySpan.of(recordKey(evaluation, key)), evaluation.own().begin(), null);
    return at;
  }
}
