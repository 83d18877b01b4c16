package io.massifdb.rangestore.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Who waits while a range is overdue for its split.
class BackpressureTest {
  private final ReplicaHarness harness = new ReplicaHarness();
  private final AtomicInteger looks = new AtomicInteger();

  @Test
  void aWriterWaitsForTheSplit() {
    int commands = harness.group("a").proposals.get();
    harness.overdueForSplit =
        () -> {
          assertThat(harness.group("a").proposals).hasValue(commands);
          return looks.incrementAndGet() < 3;
        };
    harness.write("a", "1");
    assertThat(looks).hasValue(3);
    harness.overdueForSplit = () -> false;
    assertThat(harness.begin().read("a")).isEqualTo("1");
  }

  @Test
  void aWriterGoesOnAfterASecondWithoutASplit() {
    harness.overdueForSplit =
        () -> {
          looks.incrementAndGet();
          harness.clock.advance(Duration.ofMillis(400));
          return true;
        };
    Client client = harness.begin();
    client.budget = Duration.ofSeconds(30);
    assertThat(client.onePhase(client.put("a", "1"))).isInstanceOf(Answer.Committed.class);
    assertThat(looks.get()).isBetween(2, 4);
  }

  @Test
  void readsAndTheEndOfATransactionWithARecordDoNotWait() {
    harness.overdueForSplit = () -> looks.incrementAndGet() > 0;
    Client client = harness.begin();
    assertThat(client.read("a")).isEqualTo("-");
    var put = client.put("a", "1");
    assertThat(client.stage(List.of(put), put)).isInstanceOf(Answer.Staged.class);
    assertThat(client.end(new CommitForm.Abort(List.of()))).isInstanceOf(Answer.Aborted.class);
    assertThat(looks.get()).as("at most one look for each batch").isLessThanOrEqualTo(3);
  }
}
