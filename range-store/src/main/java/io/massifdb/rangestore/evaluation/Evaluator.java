package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.lease.CounterWindows;
import io.massifdb.rangestore.mvcc.RowCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Turns requests into answers and a write batch (R8). Evaluation happens only on the leaseholder,
/// under the latches of everything that the batch touches. Its only side effects are on the lease's
/// timestamp cache and record liveness. A batch is atomic: if one request fails, nothing is
/// written.
public final class Evaluator {
  /// From this many requests on, a batch looks its versions up with one iterator.
  private static final int PROBED_MIN = 8;

  /// A command repeats the intents that it extends, and must fit into a message.
  private static final long REWRITTEN_BYTES_MAX = 32 << 20;

  private final ReadEvaluation reads;
  private final WriteEvaluation writes = new WriteEvaluation();
  private final PointWriteEvaluation pointWrites;
  private final PredicateCheck predicates;
  private final RecordEvaluation records = new RecordEvaluation();

  public Evaluator(ScanEvaluator programs, RowCache cache, Clock clock) {
    reads = new ReadEvaluation(programs, cache, clock);
    pointWrites = new PointWriteEvaluation(programs);
    predicates = new PredicateCheck(programs);
  }

  /// Returns the answers, or null if the batch hit a [BatchEvaluation#conflict] or a predicate
  /// lock.
  public @Nullable List<Answer> evaluate(BatchEvaluation evaluation) {
    List<Request> requests = evaluation.batch.requests();
    KeySpan hull = requests.getFirst().span();
    if (requests.size() < PROBED_MIN && hull.isPoint()) {
      return evaluate(evaluation, requests);
    }
    for (Request request : requests) {
      hull = hull.hull(request.span());
    }
    try (var _ = evaluation.reader.probe(hull)) {
      return evaluate(evaluation, requests);
    }
  }

  private @Nullable List<Answer> evaluate(BatchEvaluation evaluation, List<Request> requests) {
    Answer[] answers = new Answer[requests.size()];
    List<PlannedWrite> planned = new ArrayList<>();
    Request.EndTransaction end = null;
    int endIndex = -1;
    AnswerPage page = new AnswerPage();
    long rewrittenBytes = 0;
    for (int i = 0; i < answers.length; i++) {
      Request request = requests.get(i);
      if (request instanceof Request.PointWrite write) {
        Answer answer = pointWrites.plan(evaluation, write, i, planned);
        if (evaluation.conflict() != null) {
          return null;
        }
        if (answer != null) {
          answers[i] = answer;
        }
      } else if (WriteEvaluation.isWrite(request)) {
        PlannedWrite write = writes.plan(evaluation, request, i);
        if (write == null) {
          return null;
        }
        planned.add(write);
        Intent own = write.ownIntent();
        rewrittenBytes += own == null ? 0 : own.valueBytes();
        if (rewrittenBytes > REWRITTEN_BYTES_MAX) {
          return Collections.nCopies(answers.length, tooLarge(evaluation));
        }
      } else if (request instanceof Request.EndTransaction endTransaction) {
        end = endTransaction;
        endIndex = i;
      } else if ((request instanceof Request.Get || request instanceof Request.Scan)
          && page.isFull()
          && evaluation.batch.isReadOnly()) {
        answers[i] = new Answer.Partial(request.span().start());
      } else {
        Answer answer = other(evaluation, request, i);
        if (answer == null) {
          return null;
        }
        page.add(answer);
        answers[i] = answer;
      }
    }
    if (evaluation.isDiscarded()) {
      notDone(planned, answers, endIndex);
      return List.copyOf(Arrays.asList(answers));
    }
    evaluation.predicateWait = predicates.firstWait(evaluation, planned);
    if (evaluation.predicateWait != null) {
      return null;
    }
    if (end != null) {
      Answer answer =
          new CommitEvaluation(evaluation, end.anchor(), planned, answers).end(end.form());
      if (answer == null) {
        return null;
      }
      answers[endIndex] = answer;
      if (evaluation.isDiscarded()) {
        notDone(planned, answers, endIndex);
      }
    } else if (!planned.isEmpty()) {
      WriteEvaluation.writeIntents(evaluation, planned, anchor(evaluation), answers);
    }
    return List.copyOf(Arrays.asList(answers));
  }

  private static Answer tooLarge(BatchEvaluation evaluation) {
    return evaluation.refuse(
        Answer.Reason.TOO_LARGE,
        "the versions of a row that the transaction keeps for its savepoints and cursors exceed "
            + REWRITTEN_BYTES_MAX
            + " bytes");
  }

  private static Key anchor(BatchEvaluation evaluation) {
    Key anchor = evaluation.header().anchor();
    if (anchor == null) {
      throw new AssertionError("write without an anchor: " + evaluation.own());
    }
    return anchor;
  }

  /// Fills in the answers of the requests that were not executed because another one failed.
  private static void notDone(List<PlannedWrite> planned, Answer[] answers, int endIndex) {
    Answer rest = restOf(planned, endIndex < 0 ? null : answers[endIndex]);
    for (PlannedWrite write : planned) {
      answers[write.index()] =
          switch (write.placement()) {
            case PlannedWrite.Placement.There there -> new Answer.Placed(there.at());
            case PlannedWrite.Placement.Ended ended -> ended.answer();
            case PlannedWrite.Placement.Fits _, PlannedWrite.Placement.NeedsFresh _ -> rest;
          };
    }
    if (endIndex >= 0 && answers[endIndex] == null) {
      answers[endIndex] = rest;
    }
  }

  /// Returns their answer. If any request found the transaction committed or possibly committed,
  /// that holds for the whole batch. Otherwise nothing was done.
  private static Answer restOf(List<PlannedWrite> planned, @Nullable Answer end) {
    List<Answer> ends = new ArrayList<>();
    if (end != null) {
      ends.add(end);
    }
    for (PlannedWrite write : planned) {
      if (write.placement() instanceof PlannedWrite.Placement.Ended ended) {
        ends.add(ended.answer());
      }
    }
    for (Answer answer : ends) {
      if (answer instanceof Answer.AlreadyCommitted) {
        return answer;
      }
      if (answer instanceof Answer.Rewritten(Timestamp at, long _, byte[] _)) {
        return new Answer.AlreadyCommitted(at);
      }
    }
    for (Answer answer : ends) {
      if (answer instanceof Answer.Unknown) {
        return answer;
      }
    }
    return new Answer.Refused(
        Answer.Reason.CANCELLED, "not done: another request of the batch was refused");
  }

  private @Nullable Answer other(BatchEvaluation evaluation, Request request, int index) {
    return switch (request) {
      case Request.Get get -> reads.get(evaluation, get, index);
      case Request.Scan scan -> reads.scan(evaluation, scan, index);
      case Request.Refresh refresh -> reads.refresh(evaluation, refresh);
      case Request.LockPredicate lock -> reads.lockPredicate(evaluation, lock);
      case Request.QueryIntent query -> reads.queryIntent(evaluation, query);
      case Request.MetaGet get -> reads.metaGet(evaluation, get);
      case Request.MetaScan scan -> reads.metaScan(evaluation, scan);
      case Request.MetaPut put -> metaPut(evaluation, put);
      case Request.PushTransaction push -> records.push(evaluation, push);
      case Request.RecoverTransaction recover -> records.recover(evaluation, recover);
      case Request.HeartbeatTransaction heartbeat -> records.heartbeat(evaluation, heartbeat);
      case Request.ReopenTransaction reopen -> records.reopen(evaluation, reopen);
      case Request.DecidePrepared decide -> records.decide(evaluation, decide);
      case Request.PrepareLock lock -> PreparedLockEvaluation.take(evaluation, lock);
      case Request.RemoveRecord remove -> records.remove(evaluation, remove);
      case Request.ResolveIntent resolve ->
          PreparedLockEvaluation.release(evaluation, resolve)
              ? IntentEvaluation.resolve(evaluation, resolve)
              : new Answer.Partial(resolve.span().start());
      case Request.TrimIntents trim -> IntentEvaluation.trim(evaluation, trim);
      // The locks are dropped by the replica when the batch is done.
      case Request.ReleaseLocks _ -> new Answer.Done();
      case Request.Put _,
          Request.ConditionalPut _,
          Request.Delete _,
          Request.Lock _,
          Request.WriteRun _,
          Request.PointWrite _,
          Request.EndTransaction _,
          Request.Split _,
          Request.Merge _,
          Request.TransferLease _,
          Request.Upkeep _ ->
          throw new AssertionError("evaluated elsewhere: " + request);
    };
  }

  private static Answer metaPut(BatchEvaluation evaluation, Request.MetaPut put) {
    CounterWindows windows = evaluation.lease.counters();
    byte[] stored = evaluation.reader.meta(put.key());
    byte[] present = windows.exact(put.key(), stored);
    boolean asExpected = Arrays.equals(present, put.expected());
    MetaCounter counter = put.counter();
    byte[] moved = counter == null || present == null ? null : counter.apply(put, present);
    if (!asExpected && moved == null) {
      return evaluation.discard(new Answer.MetaConflict(present));
    }
    if (counter != null && present != null && moved != null && counter.opensWindow()) {
      windows.advance(put.key(), stored, present, moved, counter, evaluation.writer);
    } else {
      windows.replace(put.key(), asExpected ? put.value() : moved, evaluation.writer);
    }
    return asExpected ? new Answer.Done() : new Answer.Value(present, Timestamp.ZERO);
  }
}
