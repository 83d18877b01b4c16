package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A refresh with a filter (R5). Here the filter selects the values that begin with `in`.
class FilteredRefreshTest {
  private static final KeySpan SPAN = new KeySpan(key("a"), key("b"));
  private static final ScanFilter FILTER = new ScanFilter("in".getBytes(UTF_8), false);
  private static final Answer DONE = new Answer.Done();

  private final ReplicaHarness harness = new ReplicaHarness();
  private Client reader;

  @BeforeEach
  void load() {
    harness.write("a1", "in");
    harness.write("a2", "out");
    reader = harness.begin();
  }

  private Answer refresh(KeySpan span, Timestamp to) {
    return reader.send(new Request.Refresh(span, reader.s, to, false, false, FILTER)).getFirst();
  }

  private Answer refresh() {
    return refresh(SPAN, harness.allocate());
  }

  private void assertConflict(Answer answer) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            Answer.Refused.class, it -> assertThat(it.reason()).isEqualTo(Answer.Reason.CONFLICT));
  }

  /// Leaves an intent that can be neither pushed nor decided.
  private void stage(String key, String value) {
    Client writer = harness.begin();
    Request.Put put = writer.put(key, value);
    writer.stage(List.of(put, writer.put("z", "missing")), put);
  }

  @Test
  void aRowThatStaysOutsideIsNoConflict() {
    harness.write("a2", "out again");
    harness.write("a3", "out");
    assertThat(refresh()).isEqualTo(DONE);
  }

  @Test
  void aRowThatEntersIsAConflict() {
    harness.write("a2", "in");
    assertConflict(refresh());
  }

  @Test
  void aRowThatLeavesIsAConflict() {
    harness.write("a1", "out");
    assertConflict(refresh());
  }

  @Test
  void aFailureOfTheFilterIsAConflict() {
    harness.write("a2", "!");
    assertConflict(refresh());
  }

  @Test
  void aVersionAboveTheRefreshDoesNotHideTheOneBelow() {
    harness.write("a2", "in");
    Timestamp to = harness.allocate();
    harness.write("a2", "out");
    assertConflict(refresh(SPAN, to));
    assertThat(refresh()).isEqualTo(DONE);
  }

  @Test
  void anUndecidedIntentIsAwaitedOnlyIfItMatters() {
    stage("a2", "out again");
    assertThat(refresh()).isEqualTo(DONE);
    stage("a3", "in");
    assertConflict(refresh());
  }

  @Test
  void aValueThatARollbackCanBringBackMatters() {
    Client writer = harness.begin();
    writer.end(new CommitForm.Pending(), writer.put("a2", "in"));
    writer.send(writer.put("a2", "out"));
    Timestamp to = harness.allocate();
    assertThat(refresh(SPAN, to)).isEqualTo(DONE);
    assertThat(writer.end(new CommitForm.Commit(writer.s, List.of(SPAN), Timestamp.MAX)))
        .isInstanceOfSatisfying(Answer.Pushed.class, it -> assertThat(it.at()).isGreaterThan(to));
  }

  @Test
  void aLaterValueOfAnIntentThatWasPassedGoesAboveTheRefresh() {
    Client writer = harness.begin();
    writer.end(new CommitForm.Pending(), writer.put("a2", "out again"));
    Timestamp to = harness.allocate();
    assertThat(refresh(SPAN, to)).isEqualTo(DONE);
    assertThat(writer.send(writer.put("a2", "in")).getFirst())
        .isInstanceOfSatisfying(Answer.Placed.class, it -> assertThat(it.at()).isGreaterThan(to));
  }

  @Test
  void aCommittedIntentIsJudgedLikeAVersion() {
    Client writer = harness.begin();
    writer.end(new CommitForm.Pending(), writer.put("a1", "out"), writer.put("a2", "out again"));
    assertThat(writer.end(new CommitForm.Commit(writer.s, List.of(SPAN), Timestamp.MAX)))
        .isInstanceOf(Answer.Committed.class);
    assertConflict(refresh());
    assertThat(refresh(new KeySpan(key("a2"), key("b")), harness.allocate())).isEqualTo(DONE);
  }

  @Test
  void aPageEndsAfterSomeHundredChangedRows() {
    for (int row = 1_000; row < 1_600; row++) {
      harness.write("a3" + row, row == 1_599 ? "in" : "out");
    }
    Answer.Partial first = (Answer.Partial) refresh();
    assertConflict(refresh(new KeySpan(first.resume(), SPAN.end()), harness.allocate()));
  }
}
