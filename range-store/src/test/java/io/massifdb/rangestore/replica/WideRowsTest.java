package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Small requests that meet large rows still have bounded answers and commands.
class WideRowsTest {
  private final ReplicaHarness harness = new ReplicaHarness();

  @Test
  void onlyTheFirstFailedInsertCarriesTheRow() {
    harness.write("a", "first");
    harness.write("b", "second");
    Client client = harness.begin();
    client.anchor = key("a");
    List<Answer> answers =
        client.send(
            new Request.ConditionalPut(key("a"), new byte[1], 1),
            new Request.ConditionalPut(key("b"), new byte[1], 2));
    assertThat(answers)
        .map(answer -> ((Answer.ConditionFailed) answer).existing().length)
        .containsExactly(5, 0);
  }

  @Test
  void aBatchThatExtendsTooManyBytesOfIntentsIsRefusedWhole() {
    Client client = harness.begin();
    client.budget = Duration.ofSeconds(30);
    client.batch(new CommitForm.Pending(), client.put("a", ""));
    String wide = "x".repeat(3_000_000);
    for (int i = 0; i < 12; i++) {
      client.send(client.put("b" + i, wide));
    }
    Request[] small =
        IntStream.range(0, 12).mapToObj(i -> client.put("b" + i, "small")).toArray(Request[]::new);
    assertThat(client.send(small))
        .allMatch(it -> it instanceof Answer.Refused no && no.reason() == Answer.Reason.TOO_LARGE);
    assertThat(client.read("b0")).hasSameSizeAs(wide);
    assertThat(client.send(small[0], small[1])).allMatch(Answer.Placed.class::isInstance);
    assertThat(client.read("b0")).isEqualTo("small");
  }
}
