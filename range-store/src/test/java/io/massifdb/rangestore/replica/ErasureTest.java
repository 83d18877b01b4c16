package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.RunLimits;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import io.massifdb.rangestore.versions.GarbageScan;
import io.massifdb.rangestore.versions.SpanRewrite;
import io.massifdb.rangestore.versions.Version;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The rules of erasures (R20) at one range.
@Timeout(60)
class ErasureTest {
  private static final KeySpan SPAN = new KeySpan(key("a"), key("b"));

  private final ReplicaHarness h =
      new ReplicaHarness(
          new IntentLimits(1_024, 64, 1_000, 1_000, 1_000)
              .withRuns(new RunLimits(2, 8, 4_096, 99)));

  /// A program of `x` selects all rows but `a3`.
  @BeforeEach
  void fill() {
    for (int row = 1; row <= 6; row++) {
      h.write("a" + row, row == 3 ? "kept" : "x");
    }
  }

  private Replica replica() {
    return h.at(SPAN.start());
  }

  private Client begin() {
    Client client = h.begin();
    client.end(new CommitForm.Pending(), client.put("z" + client.id.begin().value(), "anchor"));
    return client;
  }

  private static Request erasure(Client client) {
    return new Request.Upkeep.Erase(SPAN, new byte[] {'x'}, ++client.sequence, true);
  }

  private static Answer.Erased erase(Client client) {
    return (Answer.Erased) client.send(erasure(client)).getFirst();
  }

  private Timestamp commit(Client client) {
    Timestamp at = h.allocate();
    assertThat(client.end(new CommitForm.Commit(at, List.of(SPAN), ReplicaHarness.NEVER)))
        .isEqualTo(new Answer.Committed(at));
    for (KeySpan rest = SPAN; rest != null; ) {
      Answer answer = h.ask(new Request.ResolveIntent(rest, client.id, at));
      rest = answer instanceof Answer.Partial(Key resume) ? rest.from(resume) : null;
    }
    assertThat(stored(Family.INTENT)).isZero();
    assertThat(RangeSize.miscount(h.erasing, replica().range())).isNull();
    return at;
  }

  private Timestamp eraseAndCommit() {
    Client client = begin();
    assertThat(erase(client).left()).isEmpty();
    return commit(client);
  }

  private String rows() {
    return h.begin().scan("a", "b");
  }

  private int stored(Family family) {
    int count = 0;
    try (EngineIterator all = h.engine.iterator(family, SPAN.start().bytes(), SPAN.end().bytes())) {
      for (all.seekToFirst(); all.isValid(); all.next()) {
        count++;
      }
    }
    return count;
  }

  private List<Erasure> erasures() {
    return Erasure.overlapping(h.engine, KeySpan.ALL, 100);
  }

  private void collect() throws InterruptedException {
    Timestamp now = h.allocate();
    replica().collectGarbage(new GcThresholds(now, now, Timestamp.ZERO, 0));
  }

  @Test
  void oneEntryStandsForTheDeletions() {
    Client past = h.begin();
    Client client = begin();

    Answer.Erased answer = erase(client);

    assertThat(answer.rows()).isEqualTo(5);
    assertThat(answer.stretches())
        .containsExactly(
            new KeySpan(key("a1"), key("a2").next()), new KeySpan(key("a4"), key("a6").next()));
    assertThat(stored(Family.INTENT)).isOne();
    assertThat(client.scan("a", "b")).isEqualTo("a3=kept");
    commit(client);
    assertThat(erasures()).hasSize(1);
    assertThat(stored(Family.DATA)).isEqualTo(6);
    assertThat(rows()).isEqualTo("a3=kept");
    assertThat(past.read("a5")).isEqualTo("x");
  }

  @Test
  void cachedRowsGo() {
    assertThat(h.begin().read("a5")).isEqualTo("x");

    eraseAndCommit();

    assertThat(h.begin().read("a5")).isEqualTo(ReplicaHarness.text(null));
  }

  @Test
  void rowsThatOthersHaveTouchedAreLeft() {
    Client client = begin();
    h.write("a2", "x changed");
    h.begin().send(new Request.Get(key("a4"), LockStrength.KEY_SHARED, WaitPolicy.WAIT));
    Client writer = begin();
    writer.send(writer.put("a5", "x pending"));

    Answer.Erased answer = erase(client);

    assertThat(answer.left()).containsExactly(key("a2"), key("a4"), key("a5"));
    assertThat(answer.rows()).isEqualTo(2);
  }

  @Test
  void aRowOnWhichTheProgramFailsIsLeft() {
    h.write("a4", "!");

    Answer.Erased answer = erase(begin());

    assertThat(answer.left()).containsExactly(key("a4"));
    assertThat(answer.resume()).isEqualTo(key("a5"));
  }

  @Test
  void aRowThatArrivesAmongTheErasedStays() {
    h.write("a7", "x");
    h.write("a9", "x");
    Client early = h.begin();
    Client client = begin();
    erase(client);
    early.onePhase(early.put("a8", "x new"));

    commit(client);

    assertThat(rows()).isEqualTo("a3=kept a8=x new");
  }

  @Test
  void itGoesAboveALaterRead() {
    Client client = begin();
    Client reader = h.begin();
    assertThat(reader.read("a5")).isEqualTo("x");

    assertThat(erase(client).at()).isGreaterThan(reader.s);
  }

  @Test
  void aResentErasureGetsTheSameAnswer() {
    Client client = begin();
    Request request = erasure(client);
    List<Answer> first = client.send(request);

    assertThat(
            h.send(
                new TransactionHeader(client.id, client.anchor, new NodeId(1), client.s, 1),
                List.of(request),
                client.budget))
        .isEqualTo(first);
  }

  @Test
  void aRowThatIsWrittenAgainStays() {
    Client client = begin();
    erase(client);
    client.send(client.put("a5", "again"));

    commit(client);

    assertThat(rows()).isEqualTo("a3=kept a5=again");
  }

  @Test
  void aRollbackToASavepointBringsTheRowsBack() {
    Client client = begin();
    int savepoint = client.sequence;
    erase(client);

    client.send(new Request.TrimIntents(SPAN, savepoint, client.sequence));

    commit(client);
    assertThat(rows()).isEqualTo("a1=x a2=x a3=kept a4=x a5=x a6=x");
  }

  @Test
  void aSecondErasureOverTheFirstKeepsBothMoments() {
    eraseAndCommit();
    Client between = h.begin();
    for (String row : List.of("a2", "a4", "a6")) {
      h.write(row, "x again");
    }
    Client refilled = h.begin();

    eraseAndCommit();

    assertThat(between.scan("a", "b")).isEqualTo("a3=kept");
    assertThat(refilled.scan("a", "b")).isEqualTo("a2=x again a3=kept a4=x again a6=x again");
    assertThat(rows()).isEqualTo("a3=kept");
  }

  @Test
  void aSplitCutsIt() {
    eraseAndCommit();

    assertThat(h.ask(new Request.Split(key("a4")))).isEqualTo(new Answer.Done());

    assertThat(erasures().stream().map(Erasure::span))
        .containsExactly(
            new KeySpan(key("a1"), key("a4")), new KeySpan(key("a4"), key("a6").next()));
    assertThat(h.begin().scan("a", "a4")).isEqualTo("a3=kept");
    assertThat(h.begin().scan("a4", "b")).isEmpty();
  }

  @Test
  void aReaderOfChangesGetsEachDeletion() {
    Timestamp from = h.allocate();
    Timestamp at = eraseAndCommit();
    ChangeQuery query = new ChangeQuery(KeySpans.of(SPAN), from, at, ChangeMode.ALL, true, false);

    Answer answer = h.ask(new Request.Upkeep.ReadChanges(query, at, 1 << 20));

    assertThat(((Answer.Changes) answer).page().changes())
        .hasSize(5)
        .allMatch(it -> it.value() == null && it.at().equals(at) && it.before()[0] == 'x');
  }

  @Test
  void aMoveTakesTheDeletionAlongWithItsValue() throws InterruptedException {
    eraseAndCommit();
    Client between = h.begin();
    h.write("a5", "again");

    replica().historyMove().run(h.allocate(), 1);

    assertThat(stored(Family.HISTORY)).isEqualTo(2);
    assertThat(between.scan("a", "b")).isEqualTo("a3=kept");
  }

  @Test
  void noPrefixOfTheGarbageBringsARowBack() throws InterruptedException {
    h.write("a5", "x second");
    replica().historyMove().run(h.allocate(), 10);
    eraseAndCommit();

    try (GarbageScan scan = new GarbageScan(h.erasing, SPAN, h.allocate())) {
      for (GarbageScan.Garbage garbage : scan.next(100, 100)) {
        WriteBatch removal = new WriteBatch();
        removal.delete(garbage.family(), garbage.engineKey());
        h.erasing.write(removal);
        Version newest = new MvccReader(h.erasing, new IntentIndex()).newest(key("a5"));
        assertThat(newest == null || newest.value() == null).isTrue();
      }
    }
    assertThat(stored(Family.DATA) + stored(Family.HISTORY)).isOne();
  }

  @Test
  void garbageCollectionDropsTheSpanAndKeepsItsSurvivors() throws InterruptedException {
    for (int row = 10; row < 60; row++) {
      h.write("a9" + row, "x");
    }
    eraseAndCommit();
    h.write("a930", "again");
    assertThat(SpanRewrite.plan(h.erasing, SPAN, h.allocate(), 8)).isNotNull();

    collect();

    assertThat(erasures()).isEmpty();
    assertThat(stored(Family.DATA)).isEqualTo(2);
    assertThat(rows()).isEqualTo("a3=kept a930=again");
  }

  @Test
  void anErasureOutlastsACollectionBelowItsCommit() throws InterruptedException {
    Timestamp before = h.allocate();
    eraseAndCommit();

    replica().collectGarbage(new GcThresholds(before, before, Timestamp.ZERO, 0));

    assertThat(rows()).isEqualTo("a3=kept");
  }

  @Test
  void aCachedDeletionGoesWithTheValueBeneathIt() throws InterruptedException {
    eraseAndCommit();
    assertThat(replica().reader().newest(key("a5"))).isNotNull();

    collect();

    assertThat(replica().reader().newest(key("a5"))).isNull();
  }

  @Test
  void clearingTheSpanRemovesIt() {
    eraseAndCommit();

    assertThat(h.ask(new Request.Upkeep.ClearSpan(SPAN, h.allocate())))
        .isEqualTo(new Answer.Done());

    assertThat(erasures()).isEmpty();
    assertThat(stored(Family.DATA)).isZero();
  }
}
