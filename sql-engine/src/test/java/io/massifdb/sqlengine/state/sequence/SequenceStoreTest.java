package io.massifdb.sqlengine.state.sequence;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.kvapi.Request;
import io.massifdb.testkit.InMemoryEntries;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// [InMemoryEntries] knows plain compare-and-set only, like an older leaseholder.
class SequenceStoreTest {
  private static final SequenceDescriptor SEQUENCE =
      SequenceDescriptor.ascending(7, 1, 1, "s", Owner.named("o"));

  private final InMemoryEntries range = new InMemoryEntries();
  private int requests;
  private final MetaEntries entries =
      new MetaEntries((transaction, batch, budget) -> {
        requests++;
        return range.send(transaction, batch, budget);
      });
  private final SequenceStore here = store(entries);
  private final SequenceStore there = store(entries);

  private static SequenceStore store(MetaEntries entries) {
    return new SequenceStore(entries, _ -> true);
  }

  @Test
  void aMillionValuesTakeFewRequestsAndLeaveNoGap() {
    SequenceReservations statement = new SequenceReservations(here);
    for (int i = 0; i < 1_000_000; i++) {
      statement.next(SEQUENCE, 1024);
    }
    statement.statementEnded(false);

    assertThat(requests).isLessThan(30);
    assertThat(there.reserve(SEQUENCE, 1, 1).next()).isEqualTo(1_000_001);
  }

  @Test
  void unusedValuesAreNotReturnedOverASetvalToTheSameNumber() {
    SequenceBlock block = here.reserve(SEQUENCE, 100, 100);
    block.next();
    there.set(SEQUENCE, new SequencePosition(100, true));
    here.release(block);

    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(101);
  }

  /// A store whose first write is or is not applied, and whose answer is lost meanwhile.
  private SequenceStore losingAnAnswer(boolean applied, Runnable meanwhile) {
    AtomicBoolean lost = new AtomicBoolean();
    return store(
        new MetaEntries((transaction, batch, budget) -> {
          if (!(batch.getFirst() instanceof Request.MetaPut) || lost.getAndSet(true)) {
            return range.send(transaction, batch, budget);
          }
          if (applied) {
            var _ = range.send(transaction, batch, budget);
          }
          meanwhile.run();
          return List.of(new Answer.Unknown("lost"));
        }));
  }

  private long takeOneAndReturnTheRest() {
    SequenceBlock block = there.reserve(SEQUENCE, 10, 10);
    long value = block.next();
    there.release(block);
    return value;
  }

  @Test
  void aRestartHoldsExactlyForThoseWhoHaveItsDescriptorAndOnlyOnce() {
    here.set(SEQUENCE, new SequencePosition(100, true));
    assertThat(there.reserve(SEQUENCE, 1, 1).next()).isEqualTo(101);
    SequenceDescriptor committed = here.restarted(SEQUENCE, new SequencePosition(7, false));
    assertThat(there.position(SEQUENCE)).isEqualTo(new SequencePosition(101, true));

    // The restarting node does nothing more, as if it had died in the commit.
    assertThat(there.position(committed)).isEqualTo(new SequencePosition(7, false));
    assertThat(there.reserve(committed, 1, 1).next()).isEqualTo(7);
    assertThat(here.reserve(committed, 1, 1).next()).isEqualTo(8);
    assertThat(store(entries).reserve(committed, 1, 1).next()).isEqualTo(9);
  }

  /// A leaseholder adds to the counter whatever its epoch, so no addition may precede the restart.
  @Test
  void aNodeThatMissedASetvalStillObeysTheRestartAfterIt() {
    List<Request> sent = new ArrayList<>();
    SequenceStore behind =
        store(
            new MetaEntries((transaction, batch, budget) -> {
              sent.addAll(batch);
              return range.send(transaction, batch, budget);
            }));
    assertThat(behind.reserve(SEQUENCE, 1, 1).next()).isEqualTo(1);
    here.set(SEQUENCE, new SequencePosition(100, true));
    SequenceDescriptor committed = here.restarted(SEQUENCE, new SequencePosition(7, false));
    sent.clear();

    assertThat(behind.reserve(committed, 1, 1).next()).isEqualTo(7);
    assertThat(sent).noneMatch(it -> it instanceof Request.MetaPut put && put.counter() != null);
  }

  @Test
  void aSetvalAndAnotherRestartComeAfterARestartThatNobodyHasUsed() {
    SequenceDescriptor first = here.restarted(SEQUENCE, new SequencePosition(7, false));
    SequenceDescriptor second = here.restarted(first, new SequencePosition(20, true));
    assertThat(there.position(first)).isEqualTo(new SequencePosition(7, false));
    assertThat(there.position(second)).isEqualTo(new SequencePosition(20, true));
    there.set(second, new SequencePosition(50, true));
    assertThat(here.reserve(second, 1, 1).next()).isEqualTo(51);
  }

  @Test
  void aSetvalWhoseAnswerIsLostIsNotAppliedTwice() {
    losingAnAnswer(true, () -> assertThat(takeOneAndReturnTheRest()).isEqualTo(101))
        .set(SEQUENCE, new SequencePosition(100, true));
    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(102);
  }

  @Test
  void aLostSetvalIsRepeatedThoughValuesWereReturnedMeanwhile() {
    losingAnAnswer(false, () -> assertThat(takeOneAndReturnTheRest()).isEqualTo(1))
        .set(SEQUENCE, new SequencePosition(100, true));
    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(101);
  }

  @Test
  @Timeout(30)
  void sessionsThatWaitForAWriteShareTheNext() throws Exception {
    Semaphore passage = new Semaphore(0);
    AtomicInteger writes = new AtomicInteger();
    SequenceStore slow =
        store(
            new MetaEntries((transaction, batch, budget) -> {
              if (batch.getFirst() instanceof Request.MetaPut && writes.incrementAndGet() == 1) {
                passage.acquireUninterruptibly();
              }
              return range.send(transaction, batch, budget);
            }));
    List<FutureTask<Long>> sessions = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      FutureTask<Long> session = new FutureTask<>(() -> slow.reserve(SEQUENCE, 1, 1).next());
      sessions.add(session);
      Thread thread = Thread.ofPlatform().daemon().start(session);
      await("the session waits").until(() -> thread.getState() == Thread.State.WAITING);
    }
    passage.release();
    for (int i = 0; i < sessions.size(); i++) {
      assertThat(sessions.get(i).get()).isEqualTo(i + 1);
    }
    assertThat(writes).hasValue(2);
  }

  @Test
  void noWindowIsAskedForUntilItsFormatIsActive() {
    AtomicBoolean finalized = new AtomicBoolean();
    List<Long> ahead = new ArrayList<>();
    SequenceStore store =
        new SequenceStore(
            new MetaEntries((transaction, batch, budget) -> {
              if (batch.getFirst() instanceof Request.MetaPut(_, _, _, MetaCounter counter)
                  && counter != null) {
                ahead.add(counter.ahead());
              }
              return range.send(transaction, batch, budget);
            }),
            _ -> finalized.get());
    assertThat(store.reserve(SEQUENCE, 1, 1).next()).isEqualTo(1);
    assertThat(store.reserve(SEQUENCE, 1, 1).next()).isEqualTo(2);
    finalized.set(true);
    assertThat(store.reserve(SEQUENCE, 1, 1).next()).isEqualTo(3);
    assertThat(ahead).containsExactly(0L, 256L);
  }

  @Test
  void entriesOfOlderNodesAreReadAndStayReadableToThem() {
    entries.put(CatalogKeys.sequence(7), CatalogKeys.longBytes(0));
    assertThat(here.position(SEQUENCE)).isEqualTo(new SequencePosition(1, false));
    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(1);

    entries.put(CatalogKeys.sequence(7), CatalogKeys.longBytes(256));
    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(257);

    here.set(SEQUENCE, new SequencePosition(500, false));
    assertThat(entries.get(CatalogKeys.sequence(7))).startsWith(CatalogKeys.longBytes(499));
  }
}
