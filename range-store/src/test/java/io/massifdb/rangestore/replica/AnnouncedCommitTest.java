package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Request.Upkeep.AnnounceCommit;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.TransactionPusher;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What leaseholders do between a commit point and the moment when the record says COMMITTED.
class AnnouncedCommitTest {
  private final ReplicaHarness h = new ReplicaHarness();

  /// Has "a", its anchor, and "z" in place in two ranges.
  private Client staged() {
    Client client = h.begin();
    client.send(lock("z"));
    Request.Put here = client.put("a", "1");
    Request.Put there = client.put("z", "1");
    assertThat(client.stage(List.of(here, there), here)).isEqualTo(new Answer.Staged());
    assertThat(client.send(there)).containsExactly(new Answer.Placed(client.s));
    return client;
  }

  private static Request lock(String key) {
    return new Request.Get(key(key), LockStrength.EXCLUSIVE, WaitPolicy.WAIT);
  }

  private Answer announce(Client client) {
    return h.ask(
        new AnnounceCommit(
            key("a"),
            client.id,
            client.s,
            List.of(
                new AnnounceCommit.Part(new RangeId(2), 1),
                new AnnounceCommit.Part(new RangeId(3), 1))));
  }

  private Client announced() {
    Client client = staged();
    assertThat(announce(client)).isEqualTo(new Answer.Done());
    return client;
  }

  private int commands() {
    return h.group("a").applied.size() + h.group("z").applied.size();
  }

  private MvccReader reader(String key) {
    return h.at(key(key)).reader();
  }

  private static Request commit(Client client) {
    return new Request.RecoverTransaction(key("a"), client.id, client.s, true);
  }

  private static Request resolve(Client client, String key) {
    return new Request.ResolveIntent(KeySpan.of(key(key)), client.id, client.s);
  }

  @Test
  void readersAndLockersGoOnWithoutACommand() {
    Client before = h.begin();
    Client client = staged();
    int commands = commands();
    h.clock.duringNextWait.set(() -> announce(client));
    Answer locked = h.begin().send(lock("z")).getFirst();
    assertThat(ReplicaHarness.text(((Answer.Value) locked).value())).isEqualTo("1");
    assertThat(h.begin().scan("a", "c")).isEqualTo("a=1");
    assertThat(before.read("a")).isEqualTo("-");
    assertThat(commands()).isEqualTo(commands);
  }

  @Test
  void aWriterResolvesTheIntentInItsOwnCommand() {
    announced();
    Client between = h.begin();
    int commands = commands();
    Client next = h.begin();
    assertThat(next.send(next.put("z", "2", next.s))).containsExactly(new Answer.Placed(next.s));
    assertThat(commands()).isEqualTo(commands + 1);
    assertThat(between.read("z")).isEqualTo("1");
    assertThat(RangeSize.miscount(h.engine, new RangeId(3))).isNull();
  }

  @Test
  void aWriteProgramChangesTheAnnouncedRow() {
    announced();
    Client next = h.begin();
    next.anchor = key("z");
    next.onePhase(new Request.PointWrite(key("z"), new byte[] {'+', 'x'}, 1, true));
    assertThat(h.begin().read("z")).isEqualTo("1x");
    assertThat(RangeSize.miscount(h.engine, new RangeId(3))).isNull();
  }

  @Test
  void theAnnouncedVersionRefusesStaleWritesAndDuplicates() {
    Client stale = h.begin();
    announced();
    assertThat(stale.send(stale.put("z", "2", stale.s)).getFirst())
        .isInstanceOfSatisfying(
            Answer.Refused.class, it -> assertThat(it.reason()).isEqualTo(Answer.Reason.CONFLICT));
    Client inserter = h.begin();
    inserter.anchor = key("z");
    assertThat(inserter.send(new Request.ConditionalPut(key("z"), new byte[1], 1)).getFirst())
        .isInstanceOf(Answer.ConditionFailed.class);
  }

  @Test
  void aRecoveryCommitsAfterTheVersionsWereCollected() throws InterruptedException {
    Client client = announced();
    h.write("z", "2");
    h.ask(new Request.Split(key("x")));
    Timestamp now = h.allocate();
    assertThat(h.at(key("z")).collectGarbage(new GcThresholds(now, now, Timestamp.MAX, 0)))
        .isEqualTo(1);
    assertThat(
            new TransactionPusher(h::send)
                .push(
                    reader("a").intent(key("a")),
                    Timestamp.ZERO,
                    CoordinatorStatus.UNREACHABLE,
                    Duration.ofSeconds(2)))
        .isEqualTo(new RecordState.Committed(client.s));
    new AbandonedTransactions(h.at(key("a"))).finish(Timestamp.MAX);
    assertThat(reader("z").hasReceipt(key("z"), client.id)).isFalse();
    assertThat(reader("a").record(key("a"), client.id)).isNull();
  }

  @Test
  void aWriterAtTheAnchorCommitsTheRecord() {
    Client client = announced();
    h.write("a", "2");
    assertThat(reader("a").record(key("a"), client.id))
        .isInstanceOf(TransactionRecord.Committed.class);
  }

  @Test
  void theGatewayLearnsThatASplitHasTakenLocksAlong() {
    Client client = staged();
    h.ask(new Request.Split(key("x")));
    assertThat(announce(client)).isInstanceOf(Answer.Refused.class);
  }

  /// The last leaseholder may have taken the clean-up with it. The clock is set back, so that no
  /// timeout can end the wait.
  @Test
  @Timeout(20)
  void aStagedIntentOfAnEarlierLeaseIsInquiredAboutAtOnce() {
    Client client = staged();
    h.disowned.add(client.id);
    h.group("z").changeLease();
    assertThat(h.begin().read("y")).isEqualTo("-");
    h.clock.duringNextWait.set(() -> h.clock.advance(Duration.ofHours(-1)));
    assertThat(h.begin().read("z")).isEqualTo("1");
  }

  /// Lets the request wait for a command, and returns how many commands were applied in all.
  private int ride(Request request, Runnable meanwhile) throws InterruptedException {
    Replica replica = h.at(request.span().start());
    int before = commands();
    h.clock.duringNextWait.set(meanwhile);
    BatchResult result =
        replica
            .piggybackedCleanup()
            .execute(
                new BatchRequest(
                    replica.range(),
                    replica.state().descriptor().epoch(),
                    null,
                    List.of(request),
                    2_000),
                Deadline.in(h.clock, Duration.ofSeconds(20)));
    assertThat(result).isInstanceOf(BatchResult.Answers.class);
    return commands() - before;
  }

  @Test
  void eachStepOfTheCleanUpJoinsAnotherCommand() throws InterruptedException {
    Client client = announced();
    assertThat(ride(commit(client), () -> h.write("b", "1"))).isEqualTo(1);
    assertThat(ride(resolve(client, "a"), () -> h.write("b", "2"))).isEqualTo(1);
    assertThat(ride(resolve(client, "z"), () -> h.write("y", "1"))).isEqualTo(1);
    assertThat(ride(new Request.RemoveRecord(key("a"), client.id), () -> h.write("b", "3")))
        .isEqualTo(1);
    assertThat(reader("a").record(key("a"), client.id)).isNull();
    assertThat(reader("z").ownVersion(key("z"), client.id)).isEqualTo(client.s);
    assertThat(h.at(key("a")).intents() + h.at(key("z")).intents()).isZero();
    assertThat(h.at(key("a")).concurrency().isIdle()).isTrue();
  }

  @Test
  void cleanupAttachedToALostCommandRunsByItself() throws InterruptedException {
    Client client = announced();
    h.group("a").dropsNext.set(true);
    ride(commit(client), () -> h.write("b", "1"));
    assertThat(reader("a").record(key("a"), client.id))
        .isInstanceOf(TransactionRecord.Committed.class);
  }
}
