package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Request;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.coordinator.ModelRanges.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Transactions whose writes outgrow the buffer: intents before the commit.
@ExtendWith(InWorld.class)
class WriteThroughTest implements InWorld.Inhabited {
  private static final KeySpan ALL = KeySpan.prefix(Keys.TABLES_START);

  private final World world = new World(11, TransactionLimits.DEFAULT.withBuffer(2_000));

  @Override
  public World world() {
    return world;
  }

  private static void fill(Transaction transaction, String prefix, int rows) {
    transaction.statements().begin();
    for (int i = 0; i < rows; i++) {
      transaction.writes().put(key(String.format("%s%03d", prefix, i)), bytes(prefix + i), null);
    }
  }

  private static List<String> scan(Transaction transaction, KeySpan span) {
    List<String> rows = new ArrayList<>();
    try (ScanCursor cursor = transaction.reads().scan(ScanSpec.all(span))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(List<KeyValue> pairs)) {
          pairs.forEach(pair -> rows.add(String.valueOf(text(pair.value()))));
        }
      }
    }
    return rows;
  }

  @Property(tries = 3)
  void laterFlushesAreSmallerThanTheFirst(@ForAll long seed) {
    World own = new World(seed, TransactionLimits.DEFAULT);
    own.scheduler.spawn(
        "test",
        () -> {
          Transaction transaction = own.begin();
          transaction.statements().begin();
          for (int i = 0; i < 120; i++) {
            transaction.writes().put(key(String.format("k%03d", i)), new byte[100 << 10], null);
          }
          transaction.commit();
        });
    own.timeline.runUntil(() -> false, Duration.ofMinutes(1));
    own.scheduler.rethrowFailure();
    assertThat(own.ranges.store.committed(ALL)).hasSize(120);
    List<Long> putsOfLaterRows =
        own.ranges.log.stream()
            .map(batch ->
                batch.requests().stream()
                    .flatMap(r -> ModelEvaluator.partsOf(r).stream())
                    .filter(
                        r -> r instanceof Request.Put put && put.key().compareTo(key("k082")) >= 0)
                    .count())
            .filter(puts -> puts > 0)
            .toList();
    assertThat(putsOfLaterRows)
        .as("8 MiB hold 82 rows, 1 MiB 11")
        .containsExactly(11L, 11L, 11L, 5L);
  }

  @Test
  void aBufferBeyondItsLimitGoesOnAsIntentsAndCommitsInTwoRounds() {
    world.ranges.split(key("k050"));
    Transaction transaction = world.begin();
    fill(transaction, "k", 100);
    assertThat(world.ranges.store.intents).isNotEmpty();
    assertThat(world.ranges.store.records).hasSize(1);
    assertThat(world.read("k000")).as("nothing is visible before the commit").isNull();
    transaction.commit();
    world.settle();
    assertThat(world.ranges.store.intents).isEmpty();
    assertThat(world.ranges.store.records).isEmpty();
    assertThat(world.ranges.store.committed(ALL)).hasSize(100);
    assertThat(world.ranges.log)
        .noneMatch(batch ->
            batch.requests().getLast() instanceof Request.EndTransaction end
                && (end.form() instanceof CommitForm.Stage
                    || end.form() instanceof CommitForm.OnePhase));
  }

  @Test
  void f29ReadersPassBeneathAFlushedTransactionWhichThenCommitsAboveThem() {
    world.write("k000", "old");
    Transaction transaction = world.begin();
    fill(transaction, "k", 100);
    assertThat(world.read("k000")).isEqualTo("old");
    CommitResult result = transaction.commit();
    assertThat(result).isInstanceOf(CommitResult.Committed.class);
    world.settle();
    assertThat(world.read("k000")).isEqualTo("k0");
  }

  @Test
  void aForeignKeyToAnOwnFlushedRowHoldsWhenTheCommitMoves() {
    Transaction transaction = world.begin();
    fill(transaction, "k", 100);
    assertThat(transaction.reads().read(List.of(key("k000")), ReadSpec.PRESENCE).isPresent(0))
        .isTrue();
    assertThat(world.read("k000")).isNull();
    assertThat(world.read("z")).isNull();
    transaction.writes().put(key("z"), bytes("child"), null);
    assertThat(transaction.commit()).isInstanceOf(CommitResult.Committed.class);
  }

  @Test
  void aForeignKeyToARowThatHasGoneFailsWhenTheCommitMoves() {
    world.write("parent", "row");
    Transaction transaction = world.begin();
    assertThat(transaction.reads().read(List.of(key("parent")), ReadSpec.PRESENCE).isPresent(0))
        .isTrue();
    Transaction remover = world.begin();
    remover.writes().delete(key("parent"), null);
    assertThat(remover.commit()).isInstanceOf(CommitResult.Committed.class);
    assertThat(world.read("z")).isNull();
    transaction.writes().put(key("z"), bytes("child"), null);
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionException.class);
    world.settle();
    assertThat(world.read("z")).isNull();
  }

  @Test
  void theTransactionReadsItsFlushedWritesButNotThoseOfTheRunningStatement() {
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    transaction.statements().begin();
    assertThat(scan(transaction, ALL)).hasSize(60);
    for (int i = 0; i < 60; i++) {
      transaction.writes().put(key(String.format("a%03d", i)), bytes("new"), null);
      transaction.writes().put(key(String.format("b%03d", i)), bytes("new"), null);
    }
    assertThat(scan(transaction, ALL)).hasSize(60).allMatch(row -> row.startsWith("a"));
    assertThat(text(transaction.reads().get(key("a007")))).isEqualTo("a7");
    assertThat(transaction.reads().get(key("b007"))).isNull();
    transaction.statements().begin();
    assertThat(scan(transaction, ALL)).hasSize(120).containsOnly("new");
    transaction.writes().delete(key("a000"), null);
    transaction.statements().begin();
    assertThat(transaction.reads().get(key("a000"))).isNull();
    transaction.commit();
    world.settle();
    assertThat(world.ranges.store.committed(ALL)).hasSize(119);
  }

  @Test
  void anInsertMeetsAFlushedRowOfItsOwn() {
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    transaction.statements().begin();
    transaction.writes().insert(key("a000"), bytes("again"));
    assertThatThrownBy(transaction::commit).isInstanceOf(ConditionFailedException.class);
    world.settle();
    assertThat(world.ranges.store.committed(ALL)).isEmpty();
    assertThat(world.ranges.store.intents).isEmpty();
  }

  @Test
  void f30RollbackToASavepointTrimsWhatWasFlushed() {
    world.write("b000", "before");
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    Savepoint savepoint = transaction.statements().savepoint();
    fill(transaction, "a", 30);
    fill(transaction, "b", 60);
    transaction.statements().begin();
    transaction.writes().put(key("a000"), bytes("changed"), null);
    transaction.statements().rollbackTo(savepoint);
    transaction.statements().begin();
    assertThat(scan(transaction, ALL)).hasSize(61).doesNotContain("b1", "changed");
    transaction.commit();
    world.settle();
    assertThat(world.ranges.store.intents).isEmpty();
    assertThat(world.read("a000")).isEqualTo("a0");
    assertThat(world.read("b000")).isEqualTo("before");
    assertThat(world.read("b001")).isNull();
  }

  @Test
  void f30ADelayedDuplicatePutDoesNotRestoreARolledBackValue() {
    world.ranges.faults =
        batch ->
            batch.requests().getFirst() instanceof Request.WriteRun ? Fault.DUPLICATE : Fault.NONE;
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    Savepoint savepoint = transaction.statements().savepoint();
    fill(transaction, "b", 60);
    transaction.statements().rollbackTo(savepoint);
    world.ranges.faults = _ -> Fault.NONE;
    world.ranges.deliverLate();
    transaction.statements().begin();
    assertThat(scan(transaction, ALL)).hasSize(60);
    transaction.commit();
    world.settle();
    assertThat(world.ranges.store.committed(ALL)).hasSize(60);
  }

  @Test
  void f30ADuplicateThatArrivesAfterTheCommitFindsATraceOfIt() {
    world.write("b001", "before");
    world.ranges.faults =
        batch ->
            batch.requests().getFirst() instanceof Request.WriteRun ? Fault.DUPLICATE : Fault.NONE;
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    Savepoint savepoint = transaction.statements().savepoint();
    fill(transaction, "b", 60);
    transaction.statements().rollbackTo(savepoint);
    transaction.commit();
    world.settle();
    world.ranges.faults = _ -> Fault.NONE;
    world.ranges.deliverLate();
    assertThat(world.ranges.store.intents).isEmpty();
    assertThat(world.read("b001")).isEqualTo("before");
    assertThat(world.read("b002")).isNull();
  }

  @Test
  void theOutcomeOfATransactionWhoseAnchorWasRolledBackIsStillKnown() {
    Transaction transaction = world.begin();
    Savepoint savepoint = transaction.statements().savepoint();
    fill(transaction, "a", 60);
    TransactionToken token = transaction.token().orElseThrow();
    transaction.statements().rollbackTo(savepoint);
    fill(transaction, "b", 60);
    transaction.commit();
    world.settle();
    assertThat(world.ranges.store.records).isEmpty();
    assertThat(world.transactions.outcome(token)).isInstanceOf(TransactionOutcome.Committed.class);
  }

  @Test
  void f28AZombieLearnsOfItsAbortBeforeAResultLeaves() throws InterruptedException {
    world.write("a000", "old");
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    transaction.statements().begin();
    // Nobody heard of it: its heartbeats are lost, and a reader aborts it and removes its intents.
    world.ranges.faults =
        batch ->
            batch.requests().getFirst() instanceof Request.HeartbeatTransaction
                ? Fault.LOSE_REQUEST
                : Fault.NONE;
    world.clock.sleep(Duration.ofSeconds(10));
    world.ranges.store.abort(transaction.id());
    world.ranges.faults = _ -> Fault.NONE;
    assertThatThrownBy(() -> transaction.reads().get(key("a000")))
        .isInstanceOf(TransactionAbortedException.class);
    transaction.rollback();
  }

  @Test
  void f28AZombieReportsNoDuplicateOfARowThatItHadDeleted() throws InterruptedException {
    world.write("z", "old");
    Transaction transaction = world.begin();
    transaction.statements().begin();
    transaction.writes().delete(key("z"), null);
    fill(transaction, "a", 60);
    transaction.statements().begin();
    assertThat(transaction.reads().get(key("z"))).isNull();
    transaction.writes().insert(key("z"), bytes("new"));
    world.ranges.faults =
        batch ->
            batch.requests().getFirst() instanceof Request.HeartbeatTransaction
                ? Fault.LOSE_REQUEST
                : Fault.NONE;
    world.clock.sleep(Duration.ofSeconds(10));
    world.ranges.store.abort(transaction.id());
    world.ranges.faults = _ -> Fault.NONE;

    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionAbortedException.class);
  }

  @Test
  void f28WithoutAnAcknowledgedHeartbeatNoResultLeaves() throws InterruptedException {
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    transaction.statements().begin();
    world.ranges.faults =
        batch ->
            batch.requests().getFirst() instanceof Request.HeartbeatTransaction
                ? Fault.LOSE_REQUEST
                : Fault.NONE;
    world.clock.sleep(Duration.ofSeconds(10));
    assertThatThrownBy(() -> transaction.reads().get(key("a000")))
        .isInstanceOf(TransactionUnavailableException.class);
    transaction.rollback();
  }

  @Test
  void rollbackRemovesWhatWasFlushed() {
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    transaction.rollback();
    world.settle();
    assertThat(world.ranges.store.intents).isEmpty();
    assertThat(world.read("a000")).isNull();
  }

  @Test
  void aFlushWithoutDefiniteAnswerDoomsTheTransaction() {
    Transaction transaction = world.begin();
    Savepoint savepoint = transaction.statements().savepoint();
    world.ranges.faults =
        batch ->
            batch.requests().getFirst() instanceof Request.WriteRun ? Fault.LOSE_REPLY : Fault.NONE;
    assertThatThrownBy(() -> fill(transaction, "a", 60))
        .isInstanceOf(TransactionUnavailableException.class);
    world.ranges.faults = _ -> Fault.NONE;
    assertThatThrownBy(() -> transaction.statements().rollbackTo(savepoint))
        .isInstanceOf(TransactionAbortedException.class);
    transaction.rollback();
    world.settle();
    assertThat(world.ranges.store.intents).isEmpty();
  }

  /// Statements, savepoints and rollbacks agree with copies of a map, whatever was flushed.
  @Property(tries = 60)
  void agreesWithCopiesOfAMap(@ForAll long seed) {
    long limit = 300L + Math.floorMod(seed, 3_000);
    World own = new World(seed, TransactionLimits.DEFAULT.withBuffer(limit));
    own.scheduler.spawn("test", () -> againstCopies(own));
    own.timeline.runUntil(() -> false, Duration.ofMinutes(1));
    own.scheduler.rethrowFailure();
  }

  private static void againstCopies(World world) {
    TreeMap<Key, String> model = new TreeMap<>();
    Transaction transaction = world.begin();
    List<Savepoint> savepoints = new ArrayList<>();
    List<TreeMap<Key, String>> copies = new ArrayList<>();
    for (int step = 0; step < 40; step++) {
      transaction.statements().begin();
      assertThat(contents(transaction)).isEqualTo(model);
      int choice = world.random.nextInt(10);
      if (choice == 0) {
        savepoints.add(transaction.statements().savepoint());
        copies.add(new TreeMap<>(model));
      } else if (choice == 1 && !savepoints.isEmpty()) {
        int to = world.random.nextInt(savepoints.size());
        transaction.statements().rollbackTo(savepoints.get(to));
        model = new TreeMap<>(copies.get(to));
        savepoints.subList(to + 1, savepoints.size()).clear();
        copies.subList(to + 1, copies.size()).clear();
      } else {
        write(world, transaction, model, step);
      }
    }
    transaction.commit();
    world.settle();
    TreeMap<Key, String> stored = new TreeMap<>();
    world
        .ranges
        .store
        .committed(ALL)
        .forEach(pair -> stored.put(pair.key(), String.valueOf(text(pair.value()))));
    assertThat(stored).isEqualTo(model);
    assertThat(world.ranges.store.intents).isEmpty();
  }

  private static void write(
      World world, Transaction transaction, Map<Key, String> model, int step) {
    for (int i = 0; i < 5; i++) {
      Key key = key("k" + world.random.nextInt(12));
      if (world.random.nextInt(4) == 0) {
        transaction.writes().delete(key, null);
        model.remove(key);
      } else {
        transaction.writes().put(key, bytes(step + "." + i), null);
        model.put(key, step + "." + i);
      }
    }
  }

  private static Map<Key, @Nullable String> contents(Transaction transaction) {
    Map<Key, @Nullable String> contents = new TreeMap<>();
    try (ScanCursor cursor = transaction.reads().scan(ScanSpec.all(ALL))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(List<KeyValue> pairs)) {
          pairs.forEach(pair -> contents.put(pair.key(), text(pair.value())));
        }
      }
    }
    return contents;
  }

  @Test
  void aSlowHeartbeatDoesNotHoldUpTheNextOnes() throws InterruptedException {
    Transaction transaction = world.begin();
    fill(transaction, "a", 60);
    transaction.statements().begin();
    AtomicInteger sent = new AtomicInteger();
    AtomicLong heardNanos = new AtomicLong(world.clock.monotonicNanos());
    world.ranges.before =
        batch ->
            batch.requests().getFirst() instanceof Request.HeartbeatTransaction
                ? () -> {
                  if (sent.incrementAndGet() % 3 == 0) {
                    sleep(Duration.ofSeconds(8));
                  }
                  heardNanos.set(world.clock.monotonicNanos());
                }
                : null;
    for (int i = 0; i < 200; i++) {
      world.clock.sleep(Duration.ofMillis(100));
      // The heartbeat after the slow one leaves on time, two intervals after the last quick one.
      assertThat(Duration.ofNanos(world.clock.monotonicNanos() - heardNanos.get()))
          .isLessThan(TransactionLimits.DEFAULT.heartbeatInterval().multipliedBy(3));
    }
    assertThat(text(transaction.reads().get(key("a000")))).isEqualTo("a0");
    assertThat(transaction.commit()).isInstanceOf(CommitResult.Committed.class);
  }

  private void sleep(Duration time) {
    try {
      world.clock.sleep(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
