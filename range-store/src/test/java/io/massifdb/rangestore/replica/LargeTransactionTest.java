package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.NEVER;
import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a transaction of many pages of intents costs its leaseholder and its neighbours.
class LargeTransactionTest {
  private static final int ROWS = 2_000;
  private static final int PAGE = 100;
  private static final KeySpan SPAN = new KeySpan(key("b"), key("c"));

  private final ReplicaHarness harness = new ReplicaHarness(new IntentLimits(64, PAGE, 4, 16, 500));
  private final Replica replica = harness.at(key("b"));

  private static String row(int number) {
    return "b%05d".formatted(number);
  }

  private static Request[] forAllRows(IntFunction<Request> request) {
    return IntStream.range(0, ROWS).mapToObj(request).toArray(Request[]::new);
  }

  private static Request lock(int number) {
    return new Request.Get(key(row(number)), LockStrength.EXCLUSIVE, WaitPolicy.WAIT);
  }

  /// Its record is in the other range, so that this range's commands can be counted.
  private Client loaded() {
    Client client = harness.begin();
    client.batch(new CommitForm.Pending(), client.put("x", "anchor"));
    client.send(forAllRows(i -> client.put(row(i), "new")));
    return client;
  }

  private Timestamp commit(Client client) {
    Timestamp at = harness.allocate();
    assertThat(client.end(new CommitForm.Commit(at, List.of(SPAN), NEVER)))
        .isEqualTo(new Answer.Committed(at));
    return at;
  }

  /// Resolves the last row by span, as a gateway would: the store learns the outcome.
  private void beginResolving(Client client, Timestamp committedAt) {
    KeySpan last = new KeySpan(key(row(ROWS - 1)), SPAN.end());
    harness.ask(new Request.ResolveIntent(last, client.id, committedAt));
  }

  private int count(Client reader) {
    int rows = 0;
    for (KeySpan rest = SPAN; rest != null; ) {
      Answer.Pairs page = (Answer.Pairs) reader.send(new Request.Scan(rest)).getFirst();
      rows += page.pairs().size();
      rest = page.resume() == null ? null : rest.from(page.resume());
    }
    return rows;
  }

  /// Returns how many requests it took.
  private static int sweep(Function<KeySpan, Answer> send) {
    int requests = 1;
    Answer answer = send.apply(SPAN);
    for (; answer instanceof Answer.Partial(Key resume); requests++) {
      answer = send.apply(new KeySpan(resume, SPAN.end()));
    }
    assertThat(answer).isEqualTo(new Answer.Done());
    return requests;
  }

  private int commands() {
    return harness.group("b").proposals.get();
  }

  @Test
  void resolvingAndTrimmingTakeOneCommandPerPage() {
    Client client = loaded();
    int before = commands();
    assertThat(sweep(span -> client.send(new Request.TrimIntents(span, 1_001, 9_999)).getFirst()))
        .isEqualTo(ROWS / PAGE);
    Timestamp at = commit(client);
    // The index cuts the pages, and counts each trimmed intent twice.
    int pages = sweep(span -> harness.ask(new Request.ResolveIntent(span, client.id, at)));
    assertThat(pages).isBetween(ROWS / PAGE, ROWS / PAGE * 5 / 4);
    assertThat(commands() - before).isEqualTo(ROWS / PAGE + pages);
    assertThat(replica.reader().intents().entries()).isZero();
    assertThat(count(harness.begin())).isEqualTo(1_000);
  }

  @Test
  void readersPassTheIntentsOfACommittedTransactionWithoutACommand() {
    harness.write(row(7), "old");
    Client client = loaded();
    Client early = harness.begin();
    beginResolving(client, commit(client));
    int before = commands();
    Client late = harness.begin();
    assertThat(late.read(row(7))).isEqualTo("new");
    assertThat(early.read(row(7))).isEqualTo("old");
    assertThat(early.send(lock(7)).getFirst())
        .isInstanceOfSatisfying(
            Answer.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Answer.Reason.NEWER_VERSION));
    assertThat(commands()).isEqualTo(before);
    assertThat(count(late)).isEqualTo(ROWS);
    assertThat(count(early)).isOne();
  }

  @Test
  void aRefreshSeesACommitWhoseIntentsAreStillThere() {
    Client client = loaded();
    Client early = harness.begin();
    beginResolving(client, commit(client));
    Client late = harness.begin();
    KeySpan first = new KeySpan(SPAN.start(), key(row(3)));
    assertThat(early.send(new Request.Refresh(first, early.s, harness.allocate())).getFirst())
        .isInstanceOf(Answer.Refused.class);
    Timestamp to = harness.allocate();
    assertThat(sweep(span -> late.send(new Request.Refresh(span, late.s, to)).getFirst()))
        .isBetween(2, ROWS / PAGE);
  }

  @Test
  void aOnePhaseCommitRefreshesAPageAndLeavesMoreToTheGateway() {
    Client loader = harness.begin();
    loader.onePhase(forAllRows(i -> loader.put(row(i), "old")));
    assertThat(commitAboveAReader(new KeySpan(SPAN.start(), key(row(PAGE)))))
        .isInstanceOf(Answer.Committed.class);
    assertThat(commitAboveAReader(new KeySpan(SPAN.start(), key(row(ROWS)))))
        .isInstanceOf(Answer.Pushed.class);
  }

  private Answer commitAboveAReader(KeySpan read) {
    Client writer = harness.begin();
    harness.begin().read("a");
    // A refresh walks the rows only if their index was written, here outside of the span.
    harness.write("bz", "new");
    return writer.onePhase(List.of(read), false, writer.put("a", "1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void manyReadersShareOneWorkerWhenTheGatewayIsGone(boolean committed) throws Exception {
    Client client = loaded();
    if (committed) {
      commit(client);
    } else {
      harness.unreachable.add(client.id);
      harness.clock.advance(harness.settings.recordTimeout().multipliedBy(2));
    }
    int before = commands();
    List<CompletableFuture<Integer>> readers = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      readers.add(ReplicaHarness.async(() -> count(harness.begin())));
    }
    for (CompletableFuture<Integer> reader : readers) {
      assertThat(reader.get()).isEqualTo(committed ? ROWS : 0);
    }
    await("the intents are gone", Duration.ofSeconds(30))
        .until(() -> !replica.reader().hasIntentIn(SPAN));
    assertThat(commands() - before).isLessThanOrEqualTo(3 * ROWS / PAGE);
  }

  @Test
  void aBatchOfWritesResolvesTheAbortedIntentsInItsWayTogether() {
    Client client = loaded();
    client.end(new CommitForm.Abort(List.of(SPAN)));
    int before = commands();
    Client again = loaded();
    assertThat(count(again)).isEqualTo(ROWS);
    assertThat(commands() - before).isLessThanOrEqualTo(4 * ROWS / PAGE);
  }

  @Test
  void locksAreBoundedAndIntentsReplaceThem() {
    Client client = harness.begin();
    client.send(forAllRows(LargeTransactionTest::lock));
    assertThat(harness.services.intents().locks().held()).isEqualTo(500);
    Client small = harness.begin();
    small.send(lock(ROWS + 1));
    assertThat(harness.services.intents().locks().held()).isEqualTo(501);
    client.send(forAllRows(i -> client.put(row(i), "new")));
    assertThat(harness.services.intents().locks().held()).isOne();
  }

  @Test
  void aTransactionDoesNotQueueBehindThoseWhoWaitForItsIntent() throws Exception {
    Client client = loaded();
    Client other = harness.begin();
    other.budget = Duration.ofSeconds(30);
    CompletableFuture<List<Answer>> waiting = ReplicaHarness.async(() -> other.send(lock(5)));
    await("a request waits", Duration.ofSeconds(30))
        .until(() -> replica.concurrency().waiters() == 1);
    assertThat(client.send(lock(5)).getFirst()).isInstanceOf(Answer.Value.class);
    assertThat(client.send(client.put(row(5), "again")).getFirst())
        .isInstanceOf(Answer.Placed.class);
    client.end(new CommitForm.Abort(List.of(SPAN)));
    client.send(new Request.ReleaseLocks(SPAN));
    assertThat(waiting.get().getFirst()).isInstanceOf(Answer.Value.class);
  }

  @Test
  void aTransactionWithoutHeartbeatsLivesWhileItsGatewaySaysSo() {
    Client client = loaded();
    Duration silence = harness.settings.recordTimeout().multipliedBy(2);
    harness.clock.advance(silence);
    assertThat(((Answer.State) client.push(Timestamp.ZERO)).state())
        .isInstanceOf(RecordState.Pending.class);
    harness.silent.add(client.id);
    harness.clock.advance(silence);
    assertThat(client.push(Timestamp.ZERO)).isEqualTo(new Answer.State(new RecordState.Aborted()));
  }

  /// An intent that outlived the record of its commit could no longer be told from an aborted one.
  @Test
  void garbageCollectionResolvesEveryPageBeforeItRemovesTheRecord() throws InterruptedException {
    Client client = loaded();
    commit(client);
    harness
        .at(key("x"))
        .collectGarbage(new GcThresholds(Timestamp.ZERO, Timestamp.ZERO, Timestamp.MAX, 0));
    assertThat(harness.at(key("x")).reader().record(key("x"), client.id)).isNull();
    assertThat(replica.reader().intents().entries()).isZero();
    assertThat(count(harness.begin())).isEqualTo(ROWS);
  }
}
