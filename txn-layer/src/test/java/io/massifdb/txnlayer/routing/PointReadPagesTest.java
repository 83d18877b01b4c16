package io.massifdb.txnlayer.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PointReadPagesTest {
  private final List<Integer> batchSizes = new ArrayList<>();

  @Test
  void rowsThatWereLeftOutAreFetchedAndKeepTheirPlaces() {
    List<Request> gets =
        IntStream.range(0, 5).<Request>mapToObj(i -> new Request.Get(Key.of(9, i))).toList();
    SendOutcome.Answered all = (SendOutcome.Answered) PointReadPages.fetchAll(gets, this::twoRows);
    assertThat(batchSizes).containsExactly(5, 3, 1);
    assertThat(all.answers().stream().map(answer -> ((Answer.Value) answer).version().value()))
        .containsExactly(0L, 1L, 2L, 3L, 4L);
  }

  private SendOutcome twoRows(List<Request> gets) {
    batchSizes.add(gets.size());
    List<Answer> answers = new ArrayList<>();
    for (Request get : gets) {
      Key key = get.span().start();
      answers.add(
          answers.size() < 2
              ? new Answer.Value(key.bytes(), new Timestamp(key.bytes()[1]))
              : new Answer.Partial(key));
    }
    return new SendOutcome.Answered(answers, false, null);
  }
}
