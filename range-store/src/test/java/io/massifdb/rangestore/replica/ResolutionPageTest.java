package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.NEVER;
import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A step of the clean-up after a large transaction holds up only the users of its own page.
class ResolutionPageTest {
  private static final int ROWS = 400;
  private static final int PAGE = 100;
  private static final KeySpan SPAN = new KeySpan(key("b"), key("c"));

  private final ReplicaHarness h = new ReplicaHarness(new IntentLimits(1_024, PAGE, ROWS, 16, 500));
  private final Client writer = h.begin();
  private Timestamp committedAt = Timestamp.ZERO;

  @BeforeEach
  void commitManyIntents() {
    writer.batch(new CommitForm.Pending(), writer.put("x", "anchor"));
    writer.send(
        IntStream.range(0, ROWS).mapToObj(i -> writer.put(row(i), "new")).toArray(Request[]::new));
    committedAt = h.allocate();
    assertThat(writer.end(new CommitForm.Commit(committedAt, List.of(SPAN), NEVER)))
        .isEqualTo(new Answer.Committed(committedAt));
  }

  @Test
  void rowsBehindThePageCanBeReadWhileItIsReplicated() {
    SynchronousGroup group = h.group("b");
    int proposals = group.proposals.get();
    group.holdBack(true);
    CompletableFuture<List<Answer>> step = ReplicaHarness.async(() -> resolve(SPAN));
    await("the page is proposed").until(() -> group.proposals.get() != proposals);
    assertThat(h.begin().read(row(ROWS - 1))).isEqualTo("new");
    assertThat(step).isNotDone();
    group.holdBack(false);
    assertThat(step.join()).containsExactly(new Answer.Partial(key(row(PAGE - 1)).next()));
  }

  @Test
  void theSenderResumesAtTheCutAndAtEveryLaterSpan() {
    KeySpan few = new KeySpan(SPAN.start(), key(row(10)));
    KeySpan many = new KeySpan(few.end(), key(row(ROWS - 10)));
    KeySpan later = new KeySpan(many.end(), SPAN.end());
    assertThat(resolve(few, many, later))
        .containsExactly(
            new Answer.Done(),
            new Answer.Partial(key(row(PAGE))),
            new Answer.Partial(later.start()));
    assertThat(intents()).isEqualTo(ROWS - PAGE);
  }

  @Test
  void aPageIsShorterBesideStatements() {
    try (Admission admission =
        new Admission(AdmissionSettings.forProcessors(1), h.clock, h.services.scheduler())) {
      try (Work _ = admission.begin(new Account(Priority.BACKGROUND), StopSignal.NEVER)) {
        resolve(SPAN);
        assertThat(intents()).isEqualTo(ROWS - PAGE);
        admission.begin(new Account(Priority.FRESH), StopSignal.NEVER).close();
        resolve(SPAN);
        assertThat(intents()).isEqualTo(ROWS - PAGE - PAGE / 4);
      }
    }
  }

  private List<Answer> resolve(KeySpan... spans) {
    List<Request> requests =
        List.of(spans).stream()
            .<Request>map(span -> new Request.ResolveIntent(span, writer.id, committedAt))
            .toList();
    return h.send(null, requests, Duration.ofSeconds(30));
  }

  private long intents() {
    return h.at(SPAN.start()).state().statistics().intents();
  }

  private static String row(int number) {
    return "b%05d".formatted(number);
  }
}
