package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Pace;
import io.massifdb.rangestore.intents.IntentIndex;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The leading part of a batch that resolves spans, with about one page of intents. A batch latches
/// all its spans, so without this cut each page of a clean-up would hold up every reader and writer
/// of the rest of the table. The sender is told where to resume.
///
/// The index is read without latches. A stale one only misplaces the cut, since no key before the
/// cut is left out.
record ResolutionPage(BatchRequest whole, BatchRequest leading, Key cut) {
  /// A range's writers wait while it applies a page, so pages are shorter while statements run.
  private static final int PARTS_BESIDE_STATEMENTS = 4;

  /// The leading part of the span that one step of a clean-up resolves; null if it has no intents.
  static @Nullable KeySpan firstIn(KeySpan span, IntentIndex intents) {
    int parts = Pace.givesWay() ? PARTS_BESIDE_STATEMENTS : 1;
    return intents.firstPage(span, Math.ceilDiv(intents.limits().pageIntents(), parts));
  }

  /// Returns null if the batch does anything else, or has no span with more than a page.
  static @Nullable ResolutionPage of(BatchRequest batch, IntentIndex intents) {
    List<Request> requests = batch.requests();
    for (int i = 0; i < requests.size(); i++) {
      if (!(requests.get(i) instanceof Request.ResolveIntent resolve)) {
        return null;
      }
      KeySpan page = resolve.span().isPoint() ? null : firstIn(resolve.span(), intents);
      KeySpan rest = page == null ? null : resolve.span().from(page.end());
      if (rest != null && !intents.isEmptyIn(rest)) {
        return requests.stream().allMatch(Request.ResolveIntent.class::isInstance)
            ? cutAt(batch, requests.subList(0, i), resolve, rest.start())
            : null;
      }
    }
    return null;
  }

  private static ResolutionPage cutAt(
      BatchRequest batch, List<Request> before, Request.ResolveIntent last, Key cut) {
    List<Request> leading = new ArrayList<>(before);
    leading.add(
        new Request.ResolveIntent(
            new KeySpan(last.span().start(), cut), last.transaction(), last.committedAt()));
    return new ResolutionPage(
        batch,
        new BatchRequest(
            batch.range(), batch.epoch(), batch.transaction(), leading, batch.budgetMillis()),
        cut);
  }

  /// Turns the result of the leading part into that of the whole batch.
  BatchResult complete(BatchResult result) {
    if (!(result instanceof BatchResult.Answers part)) {
      return result;
    }
    List<Answer> answers = new ArrayList<>(part.answers());
    if (answers.getLast() instanceof Answer.Done) {
      answers.set(answers.size() - 1, new Answer.Partial(cut));
    }
    for (Request later : whole.requests().subList(answers.size(), whole.requests().size())) {
      answers.add(new Answer.Partial(later.span().start()));
    }
    return new BatchResult.Answers(answers, part.begin(), part.waits(), part.contention());
  }
}
