package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.rangestore.replica.ReplicaHarness.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The first read of a transaction: the leaseholder allocates B for it.
class BeginningReadTest {
  private final ReplicaHarness h = new ReplicaHarness();

  private BatchResult begin(Request... requests) {
    return h.execute(
        TransactionHeader.beginning(new NodeId(2)), List.of(requests), Duration.ofSeconds(2));
  }

  private BatchResult.Answers read(String... keys) {
    Request[] gets = new Request[keys.length];
    for (int i = 0; i < keys.length; i++) {
      gets[i] = new Request.Get(key(keys[i]));
    }
    return (BatchResult.Answers) begin(gets);
  }

  private static String value(BatchResult.Answers answers, int index) {
    return text(((Answer.Value) answers.answers().get(index)).value());
  }

  private static Timestamp begin(BatchResult.Answers answers) {
    return Objects.requireNonNull(answers.begin());
  }

  @Test
  void readsAtATimestampOfItsOwn() {
    Timestamp written = h.write("a", "1");
    BatchResult.Answers first = read("a", "b");
    BatchResult.Answers second = read("a");
    assertThat(value(first, 0)).isEqualTo("1");
    assertThat(value(first, 1)).isEqualTo("-");
    assertThat(begin(first)).isGreaterThan(written);
    assertThat(begin(second)).isGreaterThan(begin(first));
  }

  @Test
  void aScanKeepsWritesAboveItToo() {
    h.write("a", "1");
    Client writer = h.begin();
    BatchResult.Answers scanned =
        (BatchResult.Answers) begin(new Request.Scan(new KeySpan(key("a"), key("c"))));
    assertThat(((Answer.Pairs) scanned.answers().getFirst()).pairs()).hasSize(1);
    Answer answer = writer.onePhase(writer.put("b", "2"));
    assertThat(((Answer.Committed) answer).at()).isGreaterThan(begin(scanned));
  }

  @Test
  void keepsWritesAboveIt() {
    h.write("a", "1");
    Client writer = h.begin();
    Timestamp begin = begin(read("a"));
    Answer answer = writer.onePhase(writer.put("a", "2"));
    assertThat(((Answer.Committed) answer).at()).isGreaterThan(begin);
  }

  @Test
  void isRefusedForAnythingButPlainReadsAndLocksByKeyThatCanWait() {
    KeySpan span = new KeySpan(key("a"), key("c"));
    List<Request> others =
        List.of(
            new Request.Get(key("a"), LockStrength.SHARED, WaitPolicy.NO_WAIT),
            new Request.Get(key("a"), LockStrength.SHARED, WaitPolicy.SKIP_LOCKED),
            new Request.Put(key("a"), new byte[0], 1, null),
            new Request.Scan(
                span, false, null, 0, 0, LockStrength.SHARED, WaitPolicy.WAIT, List.of()));
    for (Request other : others) {
      BatchResult.Answers answers = (BatchResult.Answers) begin(other);
      assertThat(answers.answers().getFirst())
          .isInstanceOfSatisfying(
              Answer.Refused.class,
              refused -> assertThat(refused.reason()).isEqualTo(Answer.Reason.INVALID));
    }
  }

  private static Request.Get locked(String key, WaitPolicy waitPolicy) {
    return new Request.Get(key(key), LockStrength.EXCLUSIVE, waitPolicy);
  }

  private BatchResult.Answers lock() {
    return (BatchResult.Answers) begin(locked("a", WaitPolicy.WAIT));
  }

  private static Answer.Reason refusal(Answer answer) {
    return ((Answer.Refused) answer).reason();
  }

  @Test
  void holdsTheLockInItsOwnName() {
    h.write("a", "1");
    BatchResult.Answers first = lock();
    assertThat(value(first, 0)).isEqualTo("1");
    assertThat(refusal(h.begin().send(locked("a", WaitPolicy.NO_WAIT)).getFirst()))
        .isEqualTo(Answer.Reason.LOCK_NOT_AVAILABLE);
    Client itself = h.new Client(begin(first));
    assertThat(itself.onePhase(itself.put("a", "2", itself.s)))
        .isEqualTo(new Answer.Committed(itself.s));
  }

  /// Nobody who waits behind it could ask for it.
  @Test
  void standsInNoQueueButIsToldItsName() {
    h.write("a", "1");
    Client holder = h.begin();
    holder.send(locked("a", WaitPolicy.WAIT));
    BatchResult.Answers refused = lock();
    assertThat(refusal(refused.answers().getFirst())).isEqualTo(Answer.Reason.LOCK_NOT_AVAILABLE);
    assertThat(h.at(key("a")).concurrency().waiters()).isZero();
    holder.onePhase(holder.put("a", "2"));
    Client itself = h.new Client(begin(refused));
    assertThat(itself.send(locked("a", WaitPolicy.WAIT)).getFirst())
        .isInstanceOf(Answer.Value.class);
  }

  @Test
  void doesNotWaitForAnIntentEither() {
    Client writer = h.begin();
    Request.Put put = writer.put("a", "1");
    writer.stage(List.of(put), put);
    assertThat(refusal(read("a").answers().getFirst())).isEqualTo(Answer.Reason.LOCK_NOT_AVAILABLE);
  }

  /// The gateway does not know the B of an answer that was lost, and says so.
  @Test
  void aLockWhoseAnswerWasLostGoesWhenSomebodyWaitsForIt() {
    h.write("a", "1");
    TransactionId lost = new TransactionId(begin(lock()));
    h.disowned.add(lost);
    assertThat(h.begin().send(locked("a", WaitPolicy.WAIT)).getFirst())
        .isInstanceOf(Answer.Value.class);
  }

  @Test
  void aLockWhoseAnswerWasLostGoesInTheEndWithoutAWaiterToo() throws InterruptedException {
    h.write("a", "1");
    TransactionId lost = new TransactionId(begin(lock()));
    TransactionId living =
        new TransactionId(begin((BatchResult.Answers) begin(locked("b", WaitPolicy.WAIT))));
    h.disowned.add(lost);
    Timestamp now = h.allocate();
    h.at(key("a")).collectGarbage(new GcThresholds(Timestamp.ZERO, Timestamp.ZERO, now, 0));
    assertThat(h.at(key("a")).concurrency().heldLocks(KeySpan.ALL))
        .singleElement()
        .satisfies(held -> assertThat(held.transaction()).isEqualTo(living));
  }

  @Test
  void isNotAnsweredWithoutAnOracle() {
    h.oracleDown = true;
    assertThat(begin(new Request.Get(key("a")))).isInstanceOf(BatchResult.Unavailable.class);
  }
}
