package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.evaluation.RunLatches;
import io.massifdb.rangestore.intents.IntentIndex;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A batch with [Request.WriteRun]s. Its writes are executed as the single requests that they stand
/// for, so they follow the same rules, and their answers are then folded into one for each run.
final class PackedBatch {
  private final BatchRequest packed;

  private PackedBatch(BatchRequest packed) {
    this.packed = packed;
  }

  /// Returns null if the batch has no runs.
  static @Nullable PackedBatch of(BatchRequest batch) {
    for (Request request : batch.requests()) {
      if (request instanceof Request.WriteRun) {
        return new PackedBatch(batch);
      }
    }
    return null;
  }

  BatchRequest asSent() {
    return packed;
  }

  BatchRequest expanded() {
    List<Request> requests = new ArrayList<>();
    for (Request request : packed.requests()) {
      if (request instanceof Request.WriteRun run) {
        requests.addAll(run.writes());
      } else {
        requests.add(request);
      }
    }
    return new BatchRequest(
        packed.range(), packed.epoch(), packed.transaction(), requests, packed.budgetMillis());
  }

  /// Resolves the runs of finished transactions between the writes, best effort. Runs cannot
  /// overlap, so the writes would otherwise become single intents.
  void resolveFinishedRuns(Replica replica) {
    IntentIndex intents = replica.intentIndex();
    for (Request request : packed.requests()) {
      if (request instanceof Request.WriteRun run && RunLatches.mayPack(run, intents)) {
        replica.settler().resolveFinishedRuns(run.span());
      }
    }
  }

  /// Turns the result of the expanded batch into that of the batch as it was sent.
  BatchResult fold(BatchResult result) {
    if (!(result instanceof BatchResult.Answers(var each, var begin, var waits, var met))) {
      return result;
    }
    Iterator<Answer> rest = each.iterator();
    List<Answer> answers = new ArrayList<>();
    for (Request request : packed.requests()) {
      answers.add(request instanceof Request.WriteRun run ? fold(run, rest) : rest.next());
    }
    return new BatchResult.Answers(answers, begin, waits, met);
  }

  private static Answer fold(Request.WriteRun run, Iterator<Answer> answers) {
    Answer folded = new Answer.Placed(Timestamp.ZERO);
    for (Request.Write write : run.writes()) {
      Answer answer = answers.next();
      if (weight(answer) > weight(folded) || isPlacedHigher(answer, folded)) {
        folded =
            answer instanceof Answer.ConditionFailed failed
                ? new Answer.ConditionFailed(failed.existing(), write.key())
                : answer;
      }
    }
    return folded;
  }

  private static boolean isPlacedHigher(Answer answer, Answer other) {
    return answer instanceof Answer.Placed(Timestamp at)
        && other instanceof Answer.Placed(Timestamp otherAt)
        && at.isAfter(otherAt);
  }

  /// Ranks answers as a gateway does when it judges a round of single writes.
  private static int weight(Answer answer) {
    return switch (answer) {
      case Answer.Placed _ -> 0;
      case Answer.Refused refused -> refused.reason() == Answer.Reason.CANCELLED ? 1 : 3;
      case Answer.Unknown _ -> 2;
      case Answer.ConditionFailed _ -> 4;
      case Answer.AlreadyCommitted _ -> 5;
      default -> throw new AssertionError("a write was answered " + answer);
    };
  }
}
