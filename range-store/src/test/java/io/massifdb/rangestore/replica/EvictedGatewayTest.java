package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.NEVER;
import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A leaseholder draws no timestamp for an evicted gateway (R13), and gives up a lost one's large
/// transaction as soon as that is safe (R10).
class EvictedGatewayTest {
  private static final NodeId GATEWAY = new NodeId(1);
  private static final Duration BUDGET = Duration.ofSeconds(2);

  private final ReplicaHarness h = new ReplicaHarness();

  private void evict() {
    Timestamp at = h.allocate();
    h.evictions = Evictions.NONE.with(new Eviction(GATEWAY, at, new Timestamp(at.value() + 100)));
  }

  private static boolean isExpired(Answer answer) {
    return answer instanceof Answer.Refused refused
        && refused.reason() == Answer.Reason.DESCRIPTOR_EXPIRED;
  }

  @Test
  void noFormOfCommitIsPushedPastTheEviction() {
    Client onePhase = h.begin();
    Client staged = h.begin();
    Client flushing = h.begin();
    Client pushed = h.begin();
    pushed.end(new CommitForm.Pending(), pushed.put("d", "1"));
    evict();
    // The next holder of the table's lock reads it.
    assertThat(h.begin().scan("a", "e")).isEmpty();

    assertThat(onePhase.onePhase(onePhase.put("a", "1"))).matches(it -> isExpired(it));
    Request.Put put = staged.put("b", "1");
    assertThat(staged.stage(List.of(put), put)).matches(it -> isExpired(it));
    assertThat(flushing.send(flushing.put("c", "1"))).allMatch(it -> isExpired(it));
    assertThat(pushed.end(new CommitForm.Commit(pushed.s, List.of(), NEVER)))
        .matches(it -> isExpired(it));
    assertThat(h.begin().scan("a", "e")).isEmpty();
  }

  @Test
  void aTransactionOfTheNextLeaseIsPushedAsUsual() {
    evict();
    Client client = h.begin();
    assertThat(h.begin().read("a")).isEqualTo("-");
    assertThat(client.onePhase(client.put("a", "1"))).isInstanceOf(Answer.Committed.class);
  }

  @Test
  void theGatewayDrawsItsOwnBeginsUntilItsOldLeaseWouldHaveExpired() {
    TransactionHeader beginning = TransactionHeader.beginning(GATEWAY);
    evict();
    assertThat(drawnFor(beginning, new Request.Get(key("a")))).isNull();
    assertThat(drawnFor(TransactionHeader.beginning(new NodeId(2)), new Request.Get(key("a"))))
        .isNotNull();
    h.oracle.addAndGet(100);
    assertThat(drawnFor(beginning, new Request.Get(key("a")))).isNotNull();
  }

  @Test
  void aSnapshotDoesNotAdvancePastTheEviction() {
    Client before = h.begin();
    Client after = h.begin();
    h.write("a", "1");
    h.write("b", "1");
    assertThat(drawnFor(before.header().withEarlierReads(List.of()), lock("a"))).isNotNull();
    evict();
    assertThat(drawnFor(after.header().withEarlierReads(List.of()), lock("b"))).isNull();
  }

  @Test
  void aRangeDrawsNoSnapshotForAnIdFromBeforeTheEviction() {
    TransactionHeader before = h.begin().header().needingSnapshot();
    assertThat(drawnFor(before, lock("a"))).isGreaterThan(before.readTimestamp());
    evict();
    assertThat(drawnFor(before, lock("a"))).isNull();
    assertThat(drawnFor(h.begin().header().needingSnapshot(), lock("b"))).isNotNull();
  }

  private static Request lock(String key) {
    return new Request.Get(key(key), LockStrength.EXCLUSIVE, WaitPolicy.WAIT);
  }

  private @Nullable Timestamp drawnFor(TransactionHeader header, Request request) {
    return h.execute(header, List.of(request), BUDGET)
            instanceof BatchResult.Answers(var _, Timestamp drawn, var _, var _)
        ? drawn
        : null;
  }

  @Test
  void anUnreachableGatewayKeepsItsIntentsWhileItMayRelyOnAHeartbeat() {
    Client heard = h.begin();
    heard.end(new CommitForm.Pending(), heard.put("a", "1"));
    h.clock.advance(Duration.ofMillis(2_400));
    assertThat(pushAsUnreachable(heard, "a")).isInstanceOf(RecordState.Pending.class);
    h.clock.advance(Duration.ofMillis(200));
    assertThat(pushAsUnreachable(heard, "a")).isEqualTo(new RecordState.Aborted());

    Client inherited = h.begin();
    inherited.end(new CommitForm.Pending(), inherited.put("b", "1"));
    h.group("b").changeLease();
    assertThat(pushAsUnreachable(inherited, "b")).isInstanceOf(RecordState.Pending.class);
    h.clock.advance(Duration.ofMillis(900));
    assertThat(pushAsUnreachable(inherited, "b")).isInstanceOf(RecordState.Pending.class);
    h.clock.advance(Duration.ofMillis(200));
    assertThat(pushAsUnreachable(inherited, "b")).isEqualTo(new RecordState.Aborted());
  }

  private RecordState pushAsUnreachable(Client client, String anchor) {
    Request push =
        new Request.PushTransaction(
            key(anchor), client.id, Timestamp.ZERO, true, CoordinatorStatus.UNREACHABLE);
    return ((Answer.State) h.ask(push)).state();
  }
}
