package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.trace.Span;
import java.util.stream.Collectors;

/// Adds a batch's attributes to its trace span: kinds and counts, never keys or messages.
final class BatchSpan {
  static final String SEND = "range send";
  static final String EXECUTE = "range execute";

  private BatchSpan() {}

  static BatchResult describe(Span span, BatchRequest batch, BatchResult result) {
    if (!span.isRecording()) {
      return result;
    }
    span.set("massif.range.id", batch.range().value());
    span.set("massif.request.count", batch.requests().size());
    span.set(
        "massif.request.kinds",
        batch.requests().stream()
            .map(request -> request.getClass().getSimpleName())
            .distinct()
            .collect(Collectors.joining(",")));
    span.set("massif.result", outcome(result));
    if (result instanceof BatchResult.Ambiguous || result instanceof BatchResult.Unavailable) {
      span.fail(outcome(result));
    }
    return result;
  }

  private static String outcome(BatchResult result) {
    if (!(result instanceof BatchResult.Answers answered)) {
      return result.getClass().getSimpleName();
    }
    for (Answer answer : answered.answers()) {
      if (answer instanceof Answer.Refused refused) {
        return "Refused " + refused.reason();
      }
    }
    return "Answered";
  }
}
