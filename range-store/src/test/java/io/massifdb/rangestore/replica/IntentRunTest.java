package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import io.massifdb.rangestore.state.Command;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What large writes cost when they are sent as runs, and what their runs cost others.
@Timeout(60)
class IntentRunTest {
  private static final int ROWS = 8_000;
  private static final int FLUSH = 1_000;
  private static final int VALUE_BYTES = 40;
  private static final int ROW_BYTES = row(0).length() + VALUE_BYTES;
  private static final KeySpan SPAN = new KeySpan(key("a"), key("b"));

  private final ReplicaHarness h = new ReplicaHarness();
  private final SynchronousGroup group = h.group("a");

  /// Rows are even numbers apart, so that there is room between them.
  private static Key row(int number) {
    return key("a" + (1_000_000 + 2 * number));
  }

  private static String name(int number, int offset) {
    return "a" + (1_000_000 + 2 * number + offset);
  }

  private Client begin() {
    Client client = h.begin();
    client.budget = Duration.ofSeconds(20);
    client.end(new CommitForm.Pending(), client.put("c" + client.id.begin().value(), "anchor"));
    return client;
  }

  private static Request.Write put(Client client, Key key) {
    return new Request.Put(key, new byte[VALUE_BYTES], ++client.sequence, null);
  }

  private static void flush(Client client, IntStream rows, IntFunction<Request.Write> write) {
    assertThat(client.send(new Request.WriteRun(rows.mapToObj(write).toList())).getFirst())
        .isInstanceOf(Answer.Placed.class);
  }

  private static void flushAll(Client client, IntFunction<Request.Write> write) {
    for (int from = 0; from < ROWS; from += FLUSH) {
      flush(client, IntStream.range(from, from + FLUSH), write);
    }
  }

  private Client loaded() {
    Client client = begin();
    flushAll(client, i -> put(client, row(i)));
    return client;
  }

  private Timestamp commit(Client client) {
    Timestamp at = h.allocate();
    assertThat(client.end(new CommitForm.Commit(at, List.of(SPAN), ReplicaHarness.NEVER)))
        .isEqualTo(new Answer.Committed(at));
    return at;
  }

  private void resolve(Client client, @Nullable Timestamp at) {
    Answer answer = new Answer.Partial(SPAN.start());
    while (answer instanceof Answer.Partial(Key resume)) {
      answer = h.ask(new Request.ResolveIntent(new KeySpan(resume, SPAN.end()), client.id, at));
    }
    assertThat(answer).isEqualTo(new Answer.Done());
    assertThat(h.at(SPAN.start()).reader().hasIntentIn(SPAN)).isFalse();
  }

  private long raftBytes() {
    return group.applied.stream().mapToLong(command -> command.length).sum();
  }

  /// Counts the entries that commands have put into the family INTENT. Each is deleted once.
  private long intentEntries() {
    long[] puts = {0};
    for (byte[] command : group.applied) {
      WriteBatch.decode(Command.decode(command).writes())
          .forEachEntry(
              (family, _, value) -> puts[0] += family == Family.INTENT && value != null ? 1 : 0);
    }
    return puts[0];
  }

  private int runs() {
    return h.at(SPAN.start()).intentIndex().runs().size();
  }

  private long liveRows() {
    return StatisticsScan.count(h.engine, SPAN).liveKeys();
  }

  /// Makes the store know the outcome, and keeps it from resolving the rest in the background.
  private void announceCleanUp(Client client, Timestamp at) {
    KeySpan elsewhere = new KeySpan(key("d"), key("e"));
    assertThat(h.ask(new Request.ResolveIntent(elsewhere, client.id, at)))
        .isEqualTo(new Answer.Done());
  }

  @Test
  void aRowPassesThroughRaftOnceAndCostsOnePut() {
    Client client = loaded();
    resolve(client, commit(client));
    assertThat(liveRows()).isEqualTo(ROWS);
    assertThat(raftBytes() / ROWS).isLessThanOrEqualTo(ROW_BYTES + 8);
    assertThat(intentEntries()).isLessThan(ROWS / 200);
  }

  @Test
  void aDeletionCostsLittleMoreThanItsKey() {
    Client load = loaded();
    resolve(load, commit(load));
    long before = raftBytes();
    Client client = begin();
    flushAll(client, i -> new Request.Delete(row(i), ++client.sequence, client.s));
    resolve(client, commit(client));
    assertThat(liveRows()).isZero();
    assertThat((raftBytes() - before) / ROWS).isLessThanOrEqualTo(row(0).length() + 8);
  }

  @Test
  void anAbortReplicatesNoKeys() {
    Client client = loaded();
    long before = raftBytes();
    resolve(client, null);
    assertThat(liveRows()).isZero();
    assertThat(raftBytes() - before).isLessThan(ROWS / 4);
  }

  @Test
  void aFewSingleIntentsAmongTheRunsDoNotCostALookupForEachRow() {
    Client client = loaded();
    Client other = begin();
    flush(other, IntStream.range(0, ROWS / 40), i -> put(other, key(name(40 * i, 1))));
    long before = h.engine.reads();
    Answer answer = new Answer.Partial(SPAN.start());
    while (answer instanceof Answer.Partial(Key resume)) {
      answer = h.ask(new Request.ResolveIntent(new KeySpan(resume, SPAN.end()), client.id, null));
    }
    assertThat(runs()).isZero();
    assertThat(h.engine.reads() - before).isLessThan(ROWS / 10);
  }

  @Test
  void valuesOverLocksAndASecondStatementKeepTheRuns() {
    Client client = begin();
    flushAll(client, i -> new Request.Lock(row(i), null, null));
    flushAll(client, i -> put(client, row(i)));
    int savepoint = client.sequence;
    flushAll(client, i -> put(client, row(i)));
    Answer answer = new Answer.Partial(SPAN.start());
    while (answer instanceof Answer.Partial(Key resume)) {
      answer =
          client
              .send(
                  new Request.TrimIntents(
                      new KeySpan(resume, SPAN.end()), savepoint, client.sequence))
              .getFirst();
    }
    resolve(client, commit(client));
    assertThat(liveRows()).isEqualTo(ROWS);
    assertThat(intentEntries()).isLessThan(4 * ROWS / 200);
  }

  @Test
  void scatteredWritesPassThroughRaftOnceToo() {
    Client client = loaded();
    long before = raftBytes();
    int flushes = 16;
    for (int offset = 0; offset < flushes; offset++) {
      flush(
          client,
          IntStream.iterate(offset, i -> i < ROWS, i -> i + flushes),
          i -> put(client, key(name(i, 1))));
    }
    resolve(client, commit(client));
    assertThat(liveRows()).isEqualTo(2 * ROWS);
    // A single intent has its own header.
    assertThat((raftBytes() - before) / ROWS).isLessThanOrEqualTo(ROW_BYTES + 48);
  }

  @Test
  void aSmallWriterBetweenTheKeysOfAnOpenRunLeavesItAlone() {
    loaded();
    long before = raftBytes();
    Client small = h.begin();
    assertThat(small.end(new CommitForm.Pending(), small.put(name(7, 1), "x")))
        .isEqualTo(new Answer.Done());
    h.write(name(8, 1), "y");
    assertThat(raftBytes() - before).isLessThan(1_000);
  }

  @Test
  void aSmallWriterResolvesOnlyTheRunThatItTouches() {
    Client client = loaded();
    commit(client);
    int runs = runs();
    h.write(name(ROWS / 2, 0), "x");
    assertThat(runs()).isEqualTo(runs - 1);
    assertThat(h.begin().read(name(ROWS / 2, 0))).isEqualTo("x");
  }

  @Test
  void aReaderPassesCommittedRunsInOnePageAndResolvesNothing() {
    Client client = loaded();
    announceCleanUp(client, commit(client));
    int commands = group.applied.size();
    Answer.Pairs page = (Answer.Pairs) h.begin().send(new Request.Scan(SPAN)).getFirst();
    assertThat(page.pairs()).hasSize(ROWS);
    assertThat(page.resume()).isNull();
    assertThat(group.applied).hasSize(commands);
  }

  @Test
  void writesBetweenTheKeysOfCommittedRunsBecomeRuns() {
    Client first = loaded();
    announceCleanUp(first, commit(first));
    Client second = begin();
    flushAll(second, i -> put(second, key(name(i, 1))));
    resolve(second, commit(second));
    assertThat(liveRows()).isEqualTo(2 * ROWS);
    assertThat(intentEntries()).isLessThan(2 * ROWS / 200);
  }

  @Test
  void aResentRunFindsItselfOrItsVersions() {
    Client client = begin();
    Request run =
        new Request.WriteRun(IntStream.range(0, FLUSH).mapToObj(i -> put(client, row(i))).toList());
    List<Answer> placed = client.send(run);
    long before = raftBytes();
    assertThat(client.send(run)).isEqualTo(placed);
    assertThat(raftBytes()).isEqualTo(before);
    Timestamp at = commit(client);
    resolve(client, at);
    assertThat(client.send(run)).containsExactly(new Answer.AlreadyCommitted(at));
  }

  @Test
  void theEndOfARunWakesThoseWhoWaitForIt() {
    Client client = loaded();
    Replica replica = h.at(SPAN.start());
    Intent intent = Objects.requireNonNull(replica.reader().intent(row(5)));
    replica.concurrency().intentFound(row(5), intent);
    resolve(client, commit(client));
    assertThat(replica.concurrency().isIdle()).isTrue();
  }
}
