package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.async;
import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Locks stay held when their range or its lease moves on purpose (ADR 0021).
class LockHandOverTest {
  private static final KeySpan EVERYTHING = new KeySpan(key("a"), key("z"));

  /// The store has room for eight locks.
  private final ReplicaHarness h = new ReplicaHarness(new IntentLimits(1_024, 4, 32, 4_096, 8));

  private final Client holder = h.begin();

  private static Request lock(String key, LockStrength strength, WaitPolicy policy) {
    return new Request.Get(key(key), strength, policy);
  }

  private void holds(String key, LockStrength strength) {
    assertThat(holder.send(lock(key, strength, WaitPolicy.WAIT)).getFirst())
        .isInstanceOf(Answer.Value.class);
  }

  private boolean isFree(String key, LockStrength strength) {
    Client other = h.begin();
    Answer answer = other.send(lock(key, strength, WaitPolicy.NO_WAIT)).getFirst();
    other.send(new Request.ReleaseLocks(KeySpan.of(key(key))));
    return answer instanceof Answer.Value;
  }

  /// The lease goes to another node and the same replica plays that node.
  private void transfer(String key) {
    Request transfer = new Request.TransferLease(key(key), new NodeId(2));
    assertThat(h.ask(transfer)).isEqualTo(new Answer.Done());
    assertThat(h.execute(holder.header(), List.of(new Request.Get(key(key))), Duration.ZERO))
        .isInstanceOf(BatchResult.NotLeaseholder.class);
    h.group(key).winLease();
  }

  @Test
  void theNextLeaseholderHoldsTheLocks() {
    holds("a", LockStrength.EXCLUSIVE);
    holds("b", LockStrength.SHARED);
    transfer("a");
    assertThat(isFree("a", LockStrength.SHARED)).isFalse();
    assertThat(isFree("b", LockStrength.SHARED)).isTrue();
    assertThat(isFree("b", LockStrength.EXCLUSIVE)).isFalse();
    holder.send(new Request.ReleaseLocks(new KeySpan(key("a"), key("m"))));
    assertThat(isFree("a", LockStrength.EXCLUSIVE)).isTrue();
    assertThat(isFree("b", LockStrength.EXCLUSIVE)).isTrue();
  }

  @Test
  void aLeaseThatIsLostTakesItsLocksAlong() {
    holds("a", LockStrength.EXCLUSIVE);
    h.group("a").loseLease();
    h.group("a").winLease();
    assertThat(isFree("a", LockStrength.EXCLUSIVE)).isTrue();
  }

  @Test
  void whatAnEarlierLeaseLeftIsNotHeldAgain() {
    holds("a", LockStrength.EXCLUSIVE);
    transfer("a");
    holder.send(new Request.ReleaseLocks(new KeySpan(key("a"), key("m"))));
    transfer("a");
    assertThat(isFree("a", LockStrength.EXCLUSIVE)).isTrue();
  }

  @Test
  void aRefusedTransferLeavesNothingForTheNextLease() {
    holds("a", LockStrength.EXCLUSIVE);
    h.group("a").refusesTransfers = true;
    Request transfer = new Request.TransferLease(key("a"), new NodeId(2));
    assertThat(h.execute(holder.header(), List.of(transfer), Duration.ofSeconds(1)))
        .isInstanceOf(BatchResult.Unavailable.class);
    assertThat(isFree("a", LockStrength.EXCLUSIVE)).isFalse();
    h.group("a").loseLease();
    h.group("a").winLease();
    assertThat(isFree("a", LockStrength.EXCLUSIVE)).isTrue();
  }

  /// Locks the even keys from `aa10` to `aa90`, which count as one index.
  private void holdsMany(LockStrength strength) {
    for (int i = 10; i <= 90; i += 2) {
      holds("aa" + i, strength);
    }
  }

  private void assertManyAreHeld(LockStrength strength) {
    for (int i = 10; i <= 90; i += 2) {
      assertThat(isFree("aa" + i, LockStrength.EXCLUSIVE)).isFalse();
      assertThat(isFree("aa" + i, LockStrength.NO_KEY_EXCLUSIVE))
          .isEqualTo(strength == LockStrength.KEY_SHARED);
      assertThat(isFree("aa" + i, LockStrength.SHARED)).isTrue();
    }
    assertThat(isFree("aa09", LockStrength.EXCLUSIVE)).isTrue();
    assertThat(isFree("aa91", LockStrength.EXCLUSIVE)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"SHARED", "KEY_SHARED"})
  void sharedLocksBeyondTheBudgetAreHeldAndMove(LockStrength strength) {
    assertThat(h.ask(new Request.Split(key("a")))).isEqualTo(new Answer.Done());
    holdsMany(strength);
    assertThat(h.services.intents().locks().held()).isLessThanOrEqualTo(8);
    assertManyAreHeld(strength);
    transfer("a");
    assertManyAreHeld(strength);
    assertThat(h.ask(new Request.Split(key("aa51")))).isEqualTo(new Answer.Done());
    assertManyAreHeld(strength);
    assertThat(h.ask(new Request.Merge(key("aa10")))).isEqualTo(new Answer.Done());
    assertManyAreHeld(strength);
    holder.send(new Request.ReleaseLocks(new KeySpan(key("a"), key("m"))));
    assertThat(h.at(key("a")).concurrency().isIdle()).isTrue();
  }

  @Test
  void aSpanLockLeavesEarlierHoldersTheirKeys() {
    Client earlier = h.begin();
    earlier.send(lock("aa21", LockStrength.EXCLUSIVE, WaitPolicy.WAIT));
    holdsMany(LockStrength.SHARED);
    transfer("a");
    assertThat(holder.send(lock("aa21", LockStrength.SHARED, WaitPolicy.NO_WAIT)).getFirst())
        .isInstanceOf(Answer.Refused.class);
    assertThat(earlier.send(lock("aa21", LockStrength.EXCLUSIVE, WaitPolicy.NO_WAIT)).getFirst())
        .isInstanceOf(Answer.Value.class);
  }

  @Test
  void theHolderOfASpanLockOvertakesItsWaiters() {
    holdsMany(LockStrength.SHARED);
    CompletableFuture<BatchResult> waiting =
        async(() ->
            h.execute(
                h.begin().header(),
                List.of(lock("aa20", LockStrength.EXCLUSIVE, WaitPolicy.WAIT)),
                Duration.ofHours(1)));
    await("a request waits").until(() -> h.at(key("a")).concurrency().waiters() > 0);
    assertThat(holder.send(lock("aa20", LockStrength.EXCLUSIVE, WaitPolicy.NO_WAIT)).getFirst())
        .isInstanceOf(Answer.Value.class);
    holder.send(new Request.ReleaseLocks(KeySpan.of(key("aa20"))));
    assertThat(((BatchResult.Answers) waiting.join()).answers().getFirst())
        .isInstanceOf(Answer.Value.class);
  }

  @Test
  void locksThatAreTooLargeToHandOverStayHeld() {
    String padding = "x".repeat(5 << 20);
    holds("aa1" + padding, LockStrength.SHARED);
    holds("aa2" + padding, LockStrength.SHARED);
    holds("aa3" + padding, LockStrength.SHARED);
    holds("ab" + padding, LockStrength.EXCLUSIVE);
    transfer("a");
    assertThat(isFree("aa3" + padding, LockStrength.EXCLUSIVE)).isFalse();
    assertThat(isFree("ab" + padding, LockStrength.SHARED)).isFalse();
  }

  @Test
  void aTransferWithoutLocksSaysSo() {
    int before = h.group("a").proposals.get();
    transfer("a");
    // The first of the two commands only tests the target.
    assertThat(h.group("a").proposals).hasValue(before + 2);
  }

  @Test
  void aTransferWaitsForEvaluations() throws InterruptedException {
    Replica replica = h.at(key("a"));
    ConcurrencyControl concurrency = replica.concurrency();
    List<LatchSpan> evaluation = List.of(LatchSpan.read(KeySpan.of(key("a"))));
    Guard evaluating = Objects.requireNonNull(concurrency.acquire(evaluation, Duration.ZERO));
    CompletableFuture<Boolean> moved = async(() -> transferred(replica));
    await("the transfer has begun").until(() -> !concurrency.isIdle());
    assertThat(h.group("a").isLeader()).isTrue();
    evaluating.release();
    assertThat(moved.join()).isTrue();
  }

  @Test
  void aRangeThatIsStuckMovesWithoutItsLocks() throws InterruptedException {
    holds("a", LockStrength.EXCLUSIVE);
    Replica replica = h.at(key("a"));
    List<LatchSpan> evaluation = List.of(LatchSpan.read(KeySpan.of(key("a"))));
    Guard stuck = Objects.requireNonNull(replica.concurrency().acquire(evaluation, Duration.ZERO));
    assertThat(replica.handOver(Duration.ZERO, _ -> true).orElseThrow().join()).isTrue();
    stuck.release();
    h.group("a").winLease();
    assertThat(isFree("a", LockStrength.EXCLUSIVE)).isTrue();
  }

  private static boolean transferred(Replica replica) {
    try {
      return LeaseTransfer.begin(replica, new NodeId(2), Duration.ofMinutes(1)).join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aSplitLeavesEachSideItsLocks() {
    holds("a", LockStrength.EXCLUSIVE);
    holds("g", LockStrength.EXCLUSIVE);
    assertThat(h.ask(new Request.Split(key("d")))).isEqualTo(new Answer.Done());
    assertThat(isFree("a", LockStrength.SHARED)).isFalse();
    assertThat(isFree("g", LockStrength.SHARED)).isFalse();
    holder.send(new Request.ReleaseLocks(new KeySpan(key("d"), key("m"))));
    assertThat(isFree("g", LockStrength.EXCLUSIVE)).isTrue();
    assertThat(isFree("a", LockStrength.SHARED)).isFalse();
  }

  @Test
  void aMergeTakesTheRightSidesLocksOver() {
    assertThat(h.ask(new Request.Split(key("a")))).isEqualTo(new Answer.Done());
    holds("b", LockStrength.EXCLUSIVE);
    holds("x", LockStrength.EXCLUSIVE);
    assertThat(h.ask(new Request.Merge(key("b")))).isEqualTo(new Answer.Done());
    assertThat(isFree("b", LockStrength.SHARED)).isFalse();
    assertThat(isFree("x", LockStrength.SHARED)).isFalse();
    holder.send(new Request.ReleaseLocks(EVERYTHING));
    assertThat(isFree("x", LockStrength.EXCLUSIVE)).isTrue();
    assertThat(h.at(key("x")).concurrency().isIdle()).isTrue();
  }

  @Test
  void whoWaitedAsksTheNextLeaseholder() {
    holds("a", LockStrength.EXCLUSIVE);
    CompletableFuture<BatchResult> waiting =
        async(() ->
            h.execute(
                h.begin().header(),
                List.of(lock("a", LockStrength.EXCLUSIVE, WaitPolicy.WAIT)),
                Duration.ofSeconds(20)));
    await("a request waits").until(() -> h.at(key("a")).concurrency().waiters() > 0);
    assertThat(h.ask(new Request.TransferLease(key("a"), new NodeId(2))))
        .isEqualTo(new Answer.Done());
    h.group("a").tellLost();
    assertThat(waiting.join()).isInstanceOf(BatchResult.NotLeaseholder.class);
  }
}
