package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.rangestore.replica.ReplicaHarness.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a range answers to a reader of changes, and what that does to writers.
@Timeout(20)
class ChangeReadTest {
  private static final KeySpan SPAN = new KeySpan(key("a"), key("l"));

  /// Pages of 64 intents, and runs of two.
  private final ReplicaHarness h = new ReplicaHarness(new IntentLimits(8, 8, 4, 64, 1_000));

  private long pageBytes = 1 << 20;
  private int pages;

  private Answer ask(ChangeQuery query, Timestamp newest, Duration budget) {
    pages++;
    return h.send(null, List.of(new Request.Upkeep.ReadChanges(query, newest, pageBytes)), budget)
        .getFirst();
  }

  private List<Change> changes(ChangeQuery query) {
    List<Change> all = new ArrayList<>();
    ChangePosition at = new ChangePosition(SPAN.start(), query.to());
    while (at != null) {
      KeySpans rest = Objects.requireNonNull(query.spans().within(new KeySpan(at.key(), Key.MAX)));
      Answer answer = ask(query.over(rest), at.newest(), Duration.ofSeconds(2));
      assertThat(answer).isInstanceOf(Answer.Changes.class);
      all.addAll(((Answer.Changes) answer).page().changes());
      at = ((Answer.Changes) answer).page().resume();
    }
    return all;
  }

  private String read(ChangeQuery query) {
    return changes(query).stream()
        .map(it ->
            text(it.key().bytes()).substring(1) + ":" + text(it.before()) + ">" + text(it.value()))
        .collect(Collectors.joining(" "));
  }

  private static ChangeQuery following(Timestamp from, Timestamp to) {
    return new ChangeQuery(KeySpans.of(SPAN), from, to, ChangeMode.ALL, true, true);
  }

  private void delete(String key) {
    Client client = h.begin();
    client.anchor = key(key);
    assertThat(client.onePhase(new Request.Delete(key(key), 1, null)))
        .isInstanceOf(Answer.Committed.class);
  }

  private Client open(String prefix, int rows) {
    Client client = h.begin();
    Request[] puts =
        IntStream.range(0, rows)
            .mapToObj(i -> client.put(prefix + (1000 + 2 * i), "x"))
            .toArray(Request[]::new);
    assertThat(client.end(new CommitForm.Pending(), puts)).isEqualTo(new Answer.Done());
    return client;
  }

  /// Commits at the record and leaves the intents.
  private static Timestamp commit(Client client) {
    Answer answer =
        client.end(new CommitForm.Commit(client.s, List.of(SPAN), ReplicaHarness.NEVER));
    if (answer instanceof Answer.Pushed(Timestamp at)) {
      answer = client.end(new CommitForm.Commit(at, List.of(SPAN), ReplicaHarness.NEVER));
    }
    return ((Answer.Committed) answer).at();
  }

  @Test
  void eachModeAnswersTheSameInPagesOfAnySize() {
    h.write("a", "0");
    h.write("b", "0");
    h.write("d", "0");
    Timestamp from = h.write("e", "0");
    h.write("a", "1");
    h.write("a", "2");
    delete("b");
    Timestamp to = h.write("c", "1");
    for (int i = 0; i < 20; i++) {
      h.write("a", "later");
    }
    for (long bytes : List.of(1L << 20, 1L)) {
      pageBytes = bytes;
      assertThat(read(ChangeQuery.all(SPAN, from, to).withValuesBefore()))
          .isEqualTo("a:1>2 a:0>1 b:0>- c:->1");
      assertThat(read(ChangeQuery.all(SPAN, from, to))).isEqualTo("a:->2 a:->1 b:->- c:->1");
      assertThat(read(ChangeQuery.newest(SPAN, from, to).withValuesBefore()))
          .isEqualTo("a:0>2 b:0>- c:->1");
      assertThat(read(ChangeQuery.live(SPAN, to))).isEqualTo("a:->2 c:->1 d:->0 e:->0");
    }
    pages = 0;
    assertThat(changes(ChangeQuery.all(KeySpan.of(key("a")), Timestamp.ZERO, h.allocate())))
        .hasSize(23);
    assertThat(pages).isEqualTo(23);
  }

  @Test
  void nothingCommitsBeneathAReadAlsoUnderTheNextLease() {
    Client first = h.begin();
    Client second = h.begin();
    Timestamp to = h.allocate();
    assertThat(read(following(Timestamp.ZERO, to))).isEmpty();
    assertThat(((Answer.Committed) first.onePhase(first.put("a", "1"))).at()).isGreaterThan(to);
    h.group("a").loseLease();
    h.group("a").winLease();
    assertThat(((Answer.Committed) second.onePhase(second.put("b", "1"))).at()).isGreaterThan(to);
    assertThat(read(following(to, h.allocate()))).isEqualTo("a:->1 b:->1");
  }

  @Test
  void anOpenTransactionIsPushedAndComesWholeWhenItCommits() {
    Client large = open("b", 150);
    Timestamp to = h.write("a", "1");
    assertThat(read(following(Timestamp.ZERO, to))).isEqualTo("a:->1");
    Timestamp committed = commit(large);
    assertThat(committed).isGreaterThan(to);
    assertThat(changes(following(to, h.allocate())))
        .hasSize(150)
        .allMatch(change -> change.at().equals(committed) && change.writer().equals(large.id));
  }

  @Test
  void theIntentsOfAnOpenTransactionAreSkippedButNoOthersAmongThem() {
    Client large = open("b", 600);
    Timestamp from = Timestamp.ZERO;
    for (int poll = 0; poll < 3; poll++) {
      Timestamp to = h.allocate();
      pages = 0;
      assertThat(read(following(from, to))).isEmpty();
      assertThat(pages == 1).as("one page in poll %d", poll).isEqualTo(poll == 2);
      from = to;
    }
    Client small = h.begin();
    assertThat(small.end(new CommitForm.Pending(), small.put("b1001", "1")))
        .isEqualTo(new Answer.Done());
    Timestamp to = commit(small);
    assertThat(read(following(from, to))).isEqualTo("b1001:->1");
    Timestamp end = commit(large);
    assertThat(changes(following(to, end))).hasSize(600);
  }

  @Test
  void aCommitInProgressIsWaitedForAndRecoveredWhenItsGatewayIsGone() {
    Client client = h.begin();
    Request.Put put = client.put("a", "1");
    assertThat(client.stage(List.of(put), put)).isEqualTo(new Answer.Staged());
    Timestamp to = h.allocate();
    assertThat(ask(following(Timestamp.ZERO, to), to, Duration.ofMillis(30)))
        .isInstanceOfSatisfying(
            Answer.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Answer.Reason.DEADLINE));
    h.unreachable.add(client.id);
    assertThat(read(following(Timestamp.ZERO, to))).isEqualTo("a:->1");
  }

  @Test
  void anAbortedTransactionShowsNothing() {
    Client client = open("b", 3);
    assertThat(client.end(new CommitForm.Abort(List.of(SPAN)))).isEqualTo(new Answer.Aborted());
    assertThat(read(following(Timestamp.ZERO, h.allocate()))).isEmpty();
  }

  @Test
  void aFollowerPaysForChangesAndNotForRows() {
    for (int i = 0; i < 200; i++) {
      h.write("b" + (1000 + i), "0");
    }
    Timestamp from = h.allocate();
    LongAdder visited = h.services.history().visited();
    assertThat(read(following(from, h.allocate()))).isEmpty();
    assertThat(visited.sum()).as("an unchanged range").isZero();
    Timestamp to = h.write("b1100", "1");
    assertThat(read(following(from, to))).isEqualTo("b1100:0>1");
    assertThat(visited.sumThenReset()).isEqualTo(1);

    h.group("a").loseLease();
    h.group("a").winLease();
    assertThat(read(following(from, to))).isEqualTo("b1100:0>1");
    assertThat(visited.sum()).as("a new lease has no log").isEqualTo(200);
  }

  @Test
  void ingestedRowsAreFoundAlthoughNoLogListsThem() {
    Timestamp from = h.allocate();
    assertThat(read(following(from, from))).isEmpty();
    SortedEntries.Builder entries = new SortedEntries.Builder();
    entries.add(key("c"), new byte[] {'1'});
    assertThat(h.ask(new Request.Upkeep.Ingest(entries.take(), from, null, true)))
        .isInstanceOf(Answer.Pairs.class);
    assertThat(read(following(from, h.allocate()))).isEqualTo("c:->1");
  }

  @Test
  void whatGarbageCollectionHasPassedIsRefused() {
    Timestamp first = h.write("a", "1");
    Timestamp threshold = h.write("a", "2");
    Timestamp to = h.write("a", "3");
    h.raiseThresholds("a", threshold, Timestamp.ZERO);
    for (ChangeQuery query : List.of(following(first, to), ChangeQuery.live(SPAN, first))) {
      assertThat(ask(query, to, Duration.ofSeconds(1)))
          .isInstanceOfSatisfying(
              Answer.Refused.class,
              refused -> assertThat(refused.reason()).isEqualTo(Answer.Reason.TOO_OLD));
    }
    assertThat(read(following(threshold, to))).isEqualTo("a:2>3");
    assertThat(read(ChangeQuery.live(SPAN, threshold))).isEqualTo("a:->2");
  }
}
