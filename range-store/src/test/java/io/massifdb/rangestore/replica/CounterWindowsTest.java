package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A leaseholder serves counters from memory, and no lease gives a value twice (ADR 0048).
class CounterWindowsTest {
  private static final Key KEY = key("a");
  private static final MetaCounter UP = new MetaCounter(Long.MIN_VALUE, 99, true, 10);
  private static final MetaCounter DOWN = new MetaCounter(-99, Long.MAX_VALUE, true, -10);

  private final ReplicaHarness h = new ReplicaHarness();
  private final SynchronousGroup group = h.group("a");

  @BeforeEach
  void startAtZero() {
    assertThat(h.ask(new Request.MetaPut(KEY, entry(0), null))).isEqualTo(new Answer.Done());
  }

  private static byte[] entry(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }

  private static long value(byte @Nullable [] entry) {
    return ByteBuffer.wrap(Objects.requireNonNull(entry)).getLong();
  }

  private static Request addition(long step, MetaCounter counter) {
    return new Request.MetaPut(KEY, entry(step), entry(0), counter);
  }

  private long add(long step, MetaCounter counter) {
    Answer answer = h.ask(addition(step, counter));
    return step + (answer instanceof Answer.Done ? 0 : value(((Answer.Value) answer).value()));
  }

  private void takeUpTo(long last) {
    for (long value = position() + 1; value <= last; value++) {
      assertThat(add(1, UP)).isEqualTo(value);
    }
  }

  private long position() {
    return value(((Answer.Value) h.ask(new Request.MetaGet(KEY))).value());
  }

  @Test
  void oneCommandServesAWindowAndReadersSeeTheExactPosition() {
    int before = group.proposals.get();
    takeUpTo(25);
    assertThat(group.proposals.get() - before).isEqualTo(3);
    assertThat(position()).isEqualTo(25);
    Answer.Pairs all = (Answer.Pairs) h.ask(new Request.MetaScan(KeySpan.of(KEY), false, 0));
    assertThat(value(all.pairs().getFirst().value())).isEqualTo(25);
  }

  @Test
  void theNextLeaseBeginsBeyondAllThatWasGiven() {
    takeUpTo(25);
    group.changeLease();
    assertThat(add(1, UP)).isEqualTo(34);
  }

  @Test
  void aWindowWhoseCommandWasDroppedServesNothing() {
    group.dropsNext.set(true);
    takeUpTo(5);
    group.changeLease();
    assertThat(add(1, UP)).isEqualTo(12);
  }

  @Test
  void aDeposedLeaseholderServesNothing() {
    takeUpTo(2);
    group.loseLease();
    assertThat(h.execute(null, List.of(addition(1, UP)), Duration.ofSeconds(1)))
        .isNotInstanceOf(BatchResult.Answers.class);
  }

  @Test
  void settingTheCounterEndsItsWindow() {
    takeUpTo(2);
    var _ = h.ask(new Request.MetaPut(KEY, entry(50), entry(0), MetaCounter.ANYWHERE));
    assertThat(add(1, UP)).isEqualTo(51);
  }

  @Test
  void settingTheCounterToTheEndOfItsWindowHoldsToo() {
    takeUpTo(2);
    assertThat(h.ask(new Request.MetaPut(KEY, entry(11), entry(2)))).isEqualTo(new Answer.Done());
    assertThat(add(1, UP)).isEqualTo(12);
  }

  @Test
  void anAdditionWithoutAWindowIsReplicatedExactly() {
    takeUpTo(2);
    assertThat(add(1, new MetaCounter(Long.MIN_VALUE, 99, true, 0))).isEqualTo(3);
    group.changeLease();
    assertThat(position()).isEqualTo(3);
  }

  @Test
  void aWindowCoversOnlyItsOwnDirection() {
    takeUpTo(2);
    assertThat(add(-1, DOWN)).isEqualTo(1);
    assertThat(add(-1, DOWN)).isZero();
    group.changeLease();
    assertThat(position()).isEqualTo(-9);
  }

  @Test
  void noWindowPassesTheLimit() {
    assertThat(add(85, new MetaCounter(Long.MIN_VALUE, 15, true, 10))).isEqualTo(85);
    takeUpTo(97);
    group.changeLease();
    takeUpTo(100);
    assertThat(position()).isEqualTo(100);
    assertThat(h.ask(addition(1, UP))).isInstanceOf(Answer.MetaConflict.class);
  }

  @Test
  void aLeaseThatIsMovedLeavesNoGap() {
    takeUpTo(2);
    assertThat(h.ask(new Request.TransferLease(KEY, new NodeId(2)))).isEqualTo(new Answer.Done());
    group.winLease();
    assertThat(add(1, UP)).isEqualTo(3);
  }

  @Test
  void afterARefusedMoveANewWindowIsReplicated() {
    takeUpTo(2);
    group.refusesTransfers = true;
    var _ =
        h.execute(
            null, List.of(new Request.TransferLease(KEY, new NodeId(2))), Duration.ofSeconds(1));
    assertThat(add(1, UP)).isEqualTo(3);
    group.changeLease();
    assertThat(add(1, UP)).isEqualTo(14);
  }

  @Test
  void tooManyWindowsAreWrittenBack() {
    takeUpTo(2);
    for (int i = 0; i < 10_000; i++) {
      Key other = key("b" + i);
      var _ = h.ask(new Request.MetaPut(other, entry(0), null));
      var _ = h.ask(new Request.MetaPut(other, entry(1), entry(0), UP));
    }
    group.changeLease();
    assertThat(position()).isEqualTo(2);
  }
}
