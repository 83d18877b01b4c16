package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Request.Upkeep.AnnounceCommit;
import io.massifdb.kvapi.Request.Upkeep.DelegatedCommit;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.coordinator.ModelRanges.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A commit over ranges of one node, which the gateway hands to that node in one request.
@ExtendWith(InWorld.class)
class DelegatedCommitTest implements InWorld.Inhabited {
  private final World world = new World(11);

  /// What the store was told, by the delegate or by the gateway.
  private final List<AnnounceCommit> announced = new ArrayList<>();

  private boolean refusesWritesOfZ;
  private boolean locksHaveMoved;

  @Override
  public World world() {
    return world;
  }

  /// Writes "a" and "z", which lie in two of three known ranges. "n" lies in the third.
  private Transaction writer() {
    world.ranges.split(key("m"));
    world.ranges.split(key("x"));
    List.of("a", "n", "z").forEach(it -> assertThat(world.read(it)).isNull());
    RangeService store = world.ranges::execute;
    world.ranges.service = world.transactions.withDelegatedCommits(batch -> at(store, batch));

    Transaction transaction = world.begin();
    transaction.writes().put(key("a"), bytes("1"), transaction.readTimestamp());
    transaction.writes().insert(key("z"), bytes("1"));
    return transaction;
  }

  private BatchResult at(RangeService store, BatchRequest batch) {
    Request first = batch.requests().getFirst();
    if (first instanceof AnnounceCommit news) {
      announced.add(news);
      return locksHaveMoved
          ? BatchResult.refused(Answer.Reason.LOCK_NOT_AVAILABLE, "moved")
          : BatchResult.done();
    }
    return refusesWritesOfZ && first instanceof Request.ConditionalPut
        ? new BatchResult.Unavailable("no quorum")
        : store.execute(batch);
  }

  private static boolean delegates(BatchRequest batch) {
    return batch.requests().getFirst() instanceof DelegatedCommit;
  }

  /// Whether the batch would turn a STAGING record into an ABORTED one.
  private static boolean aborts(BatchRequest batch) {
    Request last = batch.requests().getLast();
    return (last instanceof Request.EndTransaction end && end.form() instanceof CommitForm.Abort)
        || (last instanceof Request.RecoverTransaction recover && !recover.allInPlace());
  }

  private void firstDelegation(Fault fault) {
    AtomicBoolean met = new AtomicBoolean();
    world.ranges.faults = batch -> delegates(batch) && !met.getAndSet(true) ? fault : Fault.NONE;
  }

  private Timestamp assertCommitsOnce(Transaction transaction) {
    Timestamp at = ((CommitResult.Committed) transaction.commit()).at();
    world.settle();
    for (String name : List.of("a", "z")) {
      assertThat(world.ranges.store.versions.getOrDefault(key(name), new TreeMap<>()))
          .containsOnlyKeys(at);
    }
    assertThat(world.ranges.store.intents).isEmpty();
    assertThat(world.ranges.store.records).isEmpty();
    assertThat(announced).isNotEmpty().allMatch(news -> news.at().equals(at));
    return at;
  }

  private void assertAbortedUnannounced() {
    world.settle();
    assertThat(announced).isEmpty();
    assertThat(world.ranges.store.versions).doesNotContainKey(key("a"));
  }

  @Test
  void oneRequestCommitsAndAnnouncesAlsoWhereOnlyLocksAre() {
    Transaction transaction = writer();
    var _ =
        transaction
            .reads()
            .read(List.of(key("n")), ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
            .value();
    assertCommitsOnce(transaction);
    assertThat(world.ranges.sent(DelegatedCommit.class)).hasSize(1);
    assertThat(world.ranges.sent(Request.Write.class)).isEmpty();
    assertThat(world.ranges.sent(AnnounceCommit.class)).isEmpty();
    assertThat(announced).singleElement().satisfies(it -> assertThat(it.parts()).hasSize(3));
  }

  @Test
  void aPushedCommitIsLeftToTheGateway() {
    Transaction transaction = writer();
    Timestamp staged = transaction.readTimestamp();
    assertThat(world.read("z")).isNull();
    assertThat(assertCommitsOnce(transaction)).isGreaterThan(staged);
    assertThat(world.ranges.sent(Request.Write.class)).isEmpty();
  }

  @Test
  void aRefusedWriteFailsTheCommitWithItsOwnError() {
    Transaction transaction = writer();
    world.write("z", "taken");
    assertThatThrownBy(transaction::commit)
        .isInstanceOfSatisfying(
            ConditionFailedException.class, it -> assertThat(it.key()).isEqualTo(key("z")));
    assertAbortedUnannounced();
  }

  @Test
  void afterASplitTheGatewaySendsThePartsItself() {
    Transaction transaction = writer();
    world.ranges.split(key("y"));
    assertCommitsOnce(transaction);
    assertThat(world.ranges.sent(DelegatedCommit.class)).hasSize(1);
  }

  @Test
  void theGatewayReleasesLocksThatHaveLeftTheNode() {
    Transaction transaction = writer();
    locksHaveMoved = true;
    assertCommitsOnce(transaction);
    assertThat(world.ranges.sent(Request.ReleaseLocks.class)).isNotEmpty();
  }

  @Test
  void f41ALostReplyIsMadeUpFor() {
    Transaction transaction = writer();
    firstDelegation(Fault.LOSE_REPLY);
    assertCommitsOnce(transaction);
  }

  @Test
  void f41ALateDelegateCannotCompleteACommitThatWasRefused() {
    Transaction transaction = writer();
    firstDelegation(Fault.DELAY);
    refusesWritesOfZ = true;
    world.ranges.before =
        batch ->
            aborts(batch)
                ? () -> {
                  refusesWritesOfZ = false;
                  world.ranges.deliverLate();
                }
                : null;
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionUnavailableException.class);
    assertThat(refusesWritesOfZ).as("the late request has arrived").isFalse();
    assertAbortedUnannounced();
  }

  @Test
  void f41ALateDelegateCannotStageBetweenTheInquiryAndTheAbort() {
    Transaction transaction = writer();
    world.ranges.faults = batch -> delegates(batch) ? Fault.DELAY : Fault.NONE;
    world.ranges.before = batch -> aborts(batch) ? world.ranges::deliverLate : null;
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
    world.ranges.deliverLate();
    assertAbortedUnannounced();
  }

  @Test
  void anUnavailableRangeStillGivesADefiniteAbort() {
    Transaction transaction = writer();
    refusesWritesOfZ = true;
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionUnavailableException.class);
    assertThat(world.ranges.sent(Request.QueryIntent.class)).isEmpty();
    assertAbortedUnannounced();
  }
}
