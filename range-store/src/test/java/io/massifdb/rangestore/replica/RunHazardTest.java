package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.rangestore.replica.ReplicaHarness.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.RunLimits;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Plays the moments at which a run of intents could go wrong, and which seeds of the simulation
/// seldom meet.
@Timeout(60)
class RunHazardTest {
  private static final KeySpan SPAN = new KeySpan(key("a"), key("b"));

  /// With pages of eight intents, a reader of changes watches every two neighbours.
  private final ReplicaHarness h =
      new ReplicaHarness(
          new IntentLimits(1_024, 8, 1_000, 1_000, 1_000).withRuns(new RunLimits(2, 8, 4_096, 8)));

  private final Replica replica = h.at(SPAN.start());
  private Timestamp streamed = h.allocate();

  private Client begin() {
    Client client = h.begin();
    client.end(new CommitForm.Pending(), client.put("c" + client.id.begin().value(), "anchor"));
    return client;
  }

  private static void flush(Client client, String value, String... keys) {
    List<Request.Write> writes =
        Stream.of(keys).<Request.Write>map(key -> client.put(key, value)).toList();
    assertThat(client.send(new Request.WriteRun(writes)).getFirst())
        .isInstanceOf(Answer.Placed.class);
  }

  private Timestamp commit(Client client) {
    Timestamp at = h.allocate();
    assertThat(client.end(new CommitForm.Commit(at, List.of(SPAN), ReplicaHarness.NEVER)))
        .isEqualTo(new Answer.Committed(at));
    return at;
  }

  private void resolve(Client client, Timestamp at, KeySpan span) {
    assertThat(h.ask(new Request.ResolveIntent(span, client.id, at))).isEqualTo(new Answer.Done());
  }

  private int runs() {
    return replica.intentIndex().runs().size();
  }

  /// Returns a transaction with a run of four keys, of which `a2` is shadowed.
  private Client withShadow() {
    Client client = begin();
    flush(client, "old", "a1", "a2", "a3", "a4");
    client.send(client.put("a2", "new"));
    assertThat(runs()).isEqualTo(1);
    return client;
  }

  @Test
  void aScanSeesTheShadow() {
    Client client = withShadow();
    assertThat(client.scan("a", "b")).contains("a2=new").doesNotContain("a2=old");
  }

  @Test
  void aWriteOfTheWholeRunReplacesTheShadowToo() {
    Client client = withShadow();
    flush(client, "last", "a1", "a2", "a3", "a4");
    assertThat(client.read("a2")).isEqualTo("last");
  }

  @Test
  void theResolutionOfARunLeavesItsShadowedKeyAlone() {
    Client client = withShadow();
    resolve(client, commit(client), KeySpan.of(key("a1")));
    assertThat(runs()).isZero();
    assertThat(replica.reader().newest(key("a2"))).isNull();
    assertThat(h.begin().read("a2")).isEqualTo("new");
  }

  @Test
  void aShadowIsNotResolvedBeforeItsRun() {
    Client client = withShadow();
    Timestamp at = commit(client);
    resolve(client, at, KeySpan.of(key("a2")));
    resolve(client, at, SPAN);
    assertThat(h.begin().read("a2")).isEqualTo("new");
  }

  @Test
  void aNewRunDoesNotReachOverAnother() {
    flush(begin(), "inner", "a3", "a4");
    Client outer = begin();
    flush(outer, "outer", "a1", "a2", "a5", "a6");
    assertThat(runs()).isEqualTo(3);
    assertThat(outer.read("a5")).isEqualTo("outer");
  }

  @Test
  void theResolutionOfOneKeyWaitsForAReaderOfAnyKeyOfItsRun() {
    Client client = begin();
    flush(client, "v", "a1", "a2", "a3");
    Timestamp at = commit(client);
    ConcurrencyControl.Guard reader =
        Objects.requireNonNull(
            replica.concurrency().tryAcquire(LatchSpan.read(KeySpan.of(key("a3")))));
    Request resolve = new Request.ResolveIntent(KeySpan.of(key("a1")), client.id, at);
    assertThat(h.send(null, List.of(resolve), Duration.ofMillis(50)).getFirst())
        .isInstanceOf(Answer.Refused.class);
    assertThat(runs()).isEqualTo(1);
    reader.release();
    assertThat(h.ask(resolve)).isEqualTo(new Answer.Done());
    assertThat(runs()).isZero();
  }

  /// The run's entry lies below the span that the reader has come to trust.
  @Test
  void aReaderOfChangesNoticesARunThatEntersAQuietSpan() {
    Client idle = begin();
    idle.send(idle.put("a2", "idle"), idle.put("a4", "idle"));
    for (int poll = 0; poll < 3; poll++) {
      assertThat(changesFrom("a2")).isEmpty();
    }
    Client writer = begin();
    flush(writer, "v", "a1", "a3");
    assertThat(runs()).isEqualTo(1);
    commit(writer);
    assertThat(changesFrom("a2")).containsExactly("v");
  }

  private List<String> changesFrom(String start) {
    Timestamp to = h.allocate();
    KeySpans spans = KeySpans.of(new KeySpan(key(start), SPAN.end()));
    ChangeQuery query = new ChangeQuery(spans, streamed, to, ChangeMode.ALL, false, true);
    streamed = to;
    Answer.Changes answer =
        (Answer.Changes) h.ask(new Request.Upkeep.ReadChanges(query, to, 1 << 20));
    return answer.page().changes().stream().map(change -> text(change.value())).toList();
  }
}
