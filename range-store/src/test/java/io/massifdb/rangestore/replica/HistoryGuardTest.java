package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.port.Retention;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Nothing that raises a range's garbage collection threshold passes a hold that was granted.
@Timeout(20)
class HistoryGuardTest {
  private static final KeySpan HELD = new KeySpan(key("b"), key("c"));
  private static final Answer DONE = new Answer.Done();

  private final ReplicaHarness h = new ReplicaHarness();

  @BeforeEach
  void onlyTables() {
    assertThat(h.ask(new Request.Split(key("a")))).isEqualTo(DONE);
  }

  private Answer hold(Timestamp at) {
    h.keepers =
        (now, _) ->
            new KeptHistory(
                now, Retention.UNIFORM, List.of(new KeptHistory.Held(List.of(HELD), at)));
    return h.ask(new Request.Upkeep.KeepHistory(HELD, at, h.allocate()));
  }

  private GcThresholds currentThresholds() {
    Timestamp now = h.allocate();
    KeySpan span = h.at(key("b")).state().span();
    Timestamp oldest =
        Objects.requireNonNull(h.keepers.kept(now, Duration.ZERO)).oldest(span, Duration.ZERO);
    return new GcThresholds(oldest, Timestamp.ZERO, Timestamp.ZERO, 0, span, now);
  }

  @Test
  void aCollectorWhoReadTheHoldsEarlierIsTurnedAway() throws InterruptedException {
    h.write("b", "0");
    Timestamp at = h.write("b", "1");
    h.write("b", "2");
    GcThresholds stale = currentThresholds();
    assertThat(hold(at)).isEqualTo(DONE);
    assertThat(h.at(key("b")).collectGarbage(stale)).isZero();
    h.group("b").loseLease();
    h.group("b").winLease();
    assertThat(h.at(key("b")).collectGarbage(stale)).as("under the next lease").isZero();
    assertThat(h.at(key("b")).collectGarbage(currentThresholds())).isEqualTo(1);
    assertThat(h.at(key("b")).gcThreshold()).isEqualTo(at);
  }

  @Test
  void aHoldThatComesAfterTheCollectorIsRefused() throws InterruptedException {
    Timestamp at = h.write("b", "1");
    h.write("b", "2");
    assertThat(h.at(key("b")).collectGarbage(currentThresholds())).isEqualTo(1);
    assertThat(hold(at))
        .isInstanceOfSatisfying(
            Answer.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Answer.Reason.TOO_OLD));
  }

  @Test
  void thresholdsForOneSideDoNotCountForTheMergedRange() throws InterruptedException {
    h.write("x", "1");
    h.write("x", "2");
    KeySpan left = h.at(key("b")).state().span();
    assertThat(h.ask(new Request.Merge(key("b")))).isEqualTo(DONE);
    Timestamp now = h.allocate();
    assertThat(h.at(key("b")).collectGarbage(new GcThresholds(now, now, now, 0, left, now)))
        .isZero();
  }

  @Test
  void aHeldRangeIsNotMergedWithOneThatHasGivenUpMore() {
    assertThat(hold(h.write("b", "1"))).isEqualTo(DONE);
    h.raiseThresholds("x", h.allocate(), Timestamp.ZERO);
    assertThat(h.ask(new Request.Merge(key("b")))).isInstanceOf(Answer.Refused.class);
    assertThat(hold(h.allocate())).isEqualTo(DONE);
    assertThat(h.ask(new Request.Merge(key("b")))).isEqualTo(DONE);
  }

  @Test
  void aFullDiskOverridesTheRetentionButNoHold() {
    h.write("d", "1");
    assertThat(hold(h.write("b", "1"))).isEqualTo(DONE);
    KeySpan dropped = new KeySpan(key("d"), key("e"));
    Request hurried = new Request.Upkeep.ClearSpan(dropped, h.allocate(), true);
    assertThat(h.ask(hurried)).isInstanceOf(Answer.Refused.class);

    h.keepers = (now, _) -> new KeptHistory(now, (_, _) -> Duration.ofHours(4), List.of());
    assertThat(h.ask(new Request.Upkeep.ClearSpan(dropped, h.allocate())))
        .isInstanceOf(Answer.Refused.class);
    assertThat(h.begin().read("d")).isEqualTo("1");
    assertThat(h.ask(hurried)).isEqualTo(DONE);
    assertThat(h.begin().read("d")).isEqualTo("-");
  }

  @Test
  void droppedDataStaysWhileANeighbourInItsRangeIsHeld() {
    h.write("d", "1");
    assertThat(hold(h.write("b", "1"))).isEqualTo(DONE);
    Request clear = new Request.Upkeep.ClearSpan(new KeySpan(key("d"), key("e")), h.allocate());
    assertThat(h.ask(clear)).isInstanceOf(Answer.Refused.class);
    assertThat(h.begin().read("d")).isEqualTo("1");
    assertThat(hold(h.allocate())).isEqualTo(DONE);
    assertThat(h.ask(clear)).isEqualTo(DONE);
    assertThat(h.begin().read("d")).isEqualTo("-");
  }
}
