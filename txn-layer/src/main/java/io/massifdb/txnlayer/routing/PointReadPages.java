package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Fetches the point reads that a range left out of an answer because it was full.
final class PointReadPages {
  private PointReadPages() {}

  /// @param send sends a batch to the range, which answers at least one of its reads
  static SendOutcome fetchAll(List<Request> requests, Function<List<Request>, SendOutcome> send) {
    return fetchRest(send.apply(requests), requests, send);
  }

  /// Like [#fetchAll], when the range draws the snapshot. Later pages are read at that of the
  /// first.
  static SendOutcome fetchAtOneSnapshot(
      TransactionHeader header,
      List<Request> requests,
      BiFunction<TransactionHeader, List<Request>, SendOutcome> send) {
    SendOutcome first = send.apply(header, requests);
    return first instanceof SendOutcome.Answered(var _, boolean _, Timestamp drawn) && drawn != null
        ? fetchRest(first, requests, page -> send.apply(header.at(drawn), page))
        : first;
  }

  private static SendOutcome fetchRest(
      SendOutcome outcome, List<Request> requests, Function<List<Request>, SendOutcome> send) {
    if (!(outcome instanceof SendOutcome.Answered first)) {
      return outcome;
    }
    List<Answer> answers = first.answers();
    for (List<Integer> open = leftOut(requests, answers);
        !open.isEmpty();
        open = leftOut(requests, answers)) {
      SendOutcome next = send.apply(open.stream().map(requests::get).toList());
      if (!(next instanceof SendOutcome.Answered page)) {
        return next; // the caller may resend the whole batch
      }
      answers = new ArrayList<>(answers);
      for (int i = 0; i < open.size(); i++) {
        answers.set(open.get(i), page.answers().get(i));
      }
    }
    return new SendOutcome.Answered(answers, first.afterLoss(), first.begin());
  }

  private static List<Integer> leftOut(List<Request> requests, List<Answer> answers) {
    List<Integer> open = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i) instanceof Answer.Partial && requests.get(i) instanceof Request.Get) {
        open.add(i);
      }
    }
    return open;
  }
}
