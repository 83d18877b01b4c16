package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.RunDirectory;
import java.util.List;

/// The latches that runs of intents need. A command makes, rewrites or resolves a run only under a
/// write latch over the run's whole span. The spans are chosen before the latches are taken, so the
/// evaluation checks them again with [#cover].
public final class RunLatches {
  private RunLatches() {}

  /// Returns one latch over the writes, or one for each if they cannot become runs. Such writes may
  /// be spread over a whole index, whose other users would all have to wait.
  static List<LatchSpan> of(Request.WriteRun request, TransactionId own, IntentIndex intents) {
    if (mayPack(request, intents)) {
      return List.of(widened(request.span(), own, intents));
    }
    return request.writes().stream().map(write -> LatchSpan.write(write.key())).toList();
  }

  /// False if the writes are few, or thinly scattered over existing runs.
  public static boolean mayPack(Request.WriteRun request, IntentIndex intents) {
    int writes = request.writes().size();
    List<RunDirectory.Entry> runs = intents.runs().overlapping(request.span());
    long covered = 0;
    for (int i = 0; i < runs.size() && covered <= 2L * writes; i++) {
      covered += request.span().contains(runs.get(i).span()) ? runs.get(i).size() : 0;
    }
    return writes >= intents.limits().runs().keysMin() && covered <= 2L * writes;
  }

  /// Returns a write latch over the span and over the transaction's runs that reach into it.
  static LatchSpan widened(KeySpan span, TransactionId owner, IntentIndex intents) {
    List<RunDirectory.Entry> runs = intents.runs().overlapping(span);
    KeySpan wide = span;
    if (!runs.isEmpty()) {
      for (RunDirectory.Entry outer : List.of(runs.getFirst(), runs.getLast())) {
        wide = outer.owner().equals(owner) ? wide.hull(outer.span()) : wide;
      }
    }
    return LatchSpan.write(wide);
  }

  static boolean cover(List<LatchSpan> held, RunDirectory.Entry run) {
    return held.stream().anyMatch(latch -> latch.writes() && latch.span().contains(run.span()));
  }

  /// Returns the spans in which the holder of the latches may make and rewrite runs.
  static List<KeySpan> writtenSpans(List<LatchSpan> held) {
    return held.stream()
        .filter(latch -> latch.writes() && !latch.span().isPoint())
        .map(LatchSpan::span)
        .toList();
  }
}
