package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static io.massifdb.rangestore.replica.ReplicaHarness.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.intents.RunLimits;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Plays the same random transactions with runs and with single requests. Every answer, every
/// intent of an open transaction and every version must be the same.
@Tag("slow")
@Timeout(120)
class RunModelTest {
  private static final int SEEDS = Integer.getInteger("massif.seeds", 12);
  private static final int KEYS = 60;
  private static final int STEPS = 80;
  private static final KeySpan ALL = new KeySpan(key("a"), key("b"));

  @Test
  void runsBehaveLikeSingleIntents() {
    int withRuns = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Play packed = new Play(seed, true);
      assertThat(packed.run()).as("seed %d", seed).isEqualTo(new Play(seed, false).run());
      withRuns += packed.hadRuns ? 1 : 0;
    }
    assertThat(withRuns).isGreaterThan(SEEDS / 2);
  }

  private static Key row(int number) {
    return key("a" + (100 + number));
  }

  /// An open transaction.
  private static final class Open {
    final Client client;
    final Set<Integer> rows = new TreeSet<>();
    final List<Integer> savepoints = new ArrayList<>(List.of(0));
    List<Request.Write> lastFlush = List.of();

    Open(Client client) {
      this.client = client;
    }
  }

  private record Ended(TransactionId id, @Nullable Timestamp at) {}

  private static final class Play {
    private final Random random;
    private final boolean packs;
    private final ReplicaHarness h;
    private final List<Open> open = new ArrayList<>();
    private final List<Ended> ended = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private Timestamp streamed = new Timestamp(1);
    boolean hadRuns;

    Play(int seed, boolean packs) {
      random = new Random(seed);
      this.packs = packs;
      RunLimits runs =
          new RunLimits(2, 2 + random.nextInt(7), 40 + random.nextInt(200), 4 + random.nextInt(40));
      // No transaction counts as large, so that nothing is resolved in the background.
      h =
          new ReplicaHarness(
              new IntentLimits(6, 3 + random.nextInt(9), 1_000, 1_000, 1_000).withRuns(runs));
    }

    List<String> run() {
      for (int step = 0; step < STEPS; step++) {
        h.oracle.set(2_000 + 1_000L * step);
        log.add("step " + step);
        step();
        compareIntents();
      }
      List.copyOf(open).forEach(this::commit);
      ended.forEach(it -> resolve(it, ALL));
      compareIntents();
      assertThat(entries(Family.INTENT)).isEmpty();
      ranges(ALL)
          .forEach(part -> assertThat(h.at(part.start()).intentIndex().runs().isEmpty()).isTrue());
      log.addAll(entries(Family.DATA));
      return log;
    }

    private void step() {
      if (open.isEmpty() || (open.size() < 3 && random.nextInt(6) == 0)) {
        open.add(new Open(h.begin()));
      }
      Open one = open.get(random.nextInt(open.size()));
      switch (random.nextInt(20)) {
        case 0 -> commit(one);
        case 1 -> {
          if (random.nextBoolean()) {
            abort(one);
          } else {
            split();
          }
        }
        case 2 -> one.savepoints.add(one.client.sequence);
        case 3 -> rollBack(one);
        case 4 -> {
          if (!one.lastFlush.isEmpty()) {
            send(one, one.lastFlush);
          }
        }
        case 5, 6 -> {
          if (!ended.isEmpty()) {
            resolve(
                ended.get(random.nextInt(ended.size())),
                random.nextBoolean() ? span() : KeySpan.of(row(random.nextInt(KEYS))));
          }
        }
        case 7, 8 -> scan(h.begin());
        case 9 -> scan(one.client);
        case 10 -> log.add(h.begin().read("a" + (100 + random.nextInt(KEYS))));
        case 11 -> readChanges();
        default -> flush(one);
      }
    }

    private KeySpan span() {
      int from = random.nextInt(KEYS);
      return new KeySpan(row(from), row(from + 1 + random.nextInt(KEYS - from)));
    }

    private List<KeySpan> ranges(KeySpan span) {
      List<KeySpan> parts = new ArrayList<>();
      for (KeySpan rest = span; rest != null; ) {
        KeySpan range = h.at(rest.start()).state().span();
        parts.add(Objects.requireNonNull(rest.intersect(range)));
        rest = rest.from(range.end());
      }
      return parts;
    }

    private void flush(Open one) {
      int from = random.nextInt(KEYS);
      int to = Math.min(KEYS, from + 1 + random.nextInt(40));
      int stride = 1 + random.nextInt(3);
      boolean hasConditions = random.nextInt(8) == 0;
      List<Request.Write> writes = new ArrayList<>();
      for (int i = from; i < to; i += stride) {
        int number = i;
        if (open.stream().allMatch(it -> it.equals(one) || !it.rows.contains(number))) {
          one.rows.add(number);
          writes.add(write(one.client, row(number), hasConditions));
        }
      }
      if (writes.isEmpty()) {
        return;
      }
      if (one.client.anchor == null) {
        one.client.anchor = writes.getFirst().key();
        one.client.end(new CommitForm.Pending());
      }
      one.lastFlush = writes;
      send(one, writes);
    }

    private Request.Write write(Client client, Key key, boolean hasConditions) {
      int sequence = ++client.sequence;
      byte[] value = (client.id.begin().value() + "." + sequence).getBytes(UTF_8);
      Timestamp readAt = hasConditions ? client.s : null;
      return switch (random.nextInt(hasConditions ? 8 : 7)) {
        case 0 -> new Request.Delete(key, sequence, readAt);
        case 1 -> new Request.Lock(key, readAt, null);
        case 7 -> new Request.ConditionalPut(key, value, sequence);
        default -> new Request.Put(key, value, sequence, readAt);
      };
    }

    private void send(Open one, List<Request.Write> writes) {
      for (KeySpan range : ranges(ALL)) {
        List<Request.Write> here = writes.stream().filter(it -> range.contains(it.key())).toList();
        if (here.isEmpty()) {
          continue;
        }
        List<Answer> answers =
            packs
                ? one.client.send(new Request.WriteRun(here))
                : one.client.send(here.toArray(Request[]::new));
        String verdict = verdict(here, answers);
        log.add(verdict);
        if (!verdict.startsWith("placed")) {
          abort(one);
          return;
        }
      }
    }

    private static String verdict(List<Request.Write> writes, List<Answer> answers) {
      Timestamp highest = Timestamp.ZERO;
      String refusal = null;
      for (int i = 0; i < answers.size(); i++) {
        switch (answers.get(i)) {
          case Answer.ConditionFailed(byte[] _, Key key) -> {
            return "duplicate " + (key == null ? writes.get(i).key() : key);
          }
          case Answer.Placed(Timestamp at) -> highest = Timestamp.max(highest, at);
          case Answer.Refused(Answer.Reason reason, String _) ->
              refusal = reason == Answer.Reason.CANCELLED ? refusal : reason.name();
          default -> throw new AssertionError(answers.get(i));
        }
      }
      return refusal != null ? refusal : "placed at " + highest;
    }

    private void rollBack(Open one) {
      int kept = 1 + random.nextInt(one.savepoints.size());
      one.savepoints.subList(kept, one.savepoints.size()).clear();
      sweep(
          ALL,
          part ->
              one.client
                  .send(
                      new Request.TrimIntents(part, one.savepoints.getLast(), one.client.sequence))
                  .getFirst());
    }

    private void commit(Open one) {
      open.remove(one);
      if (one.client.anchor != null) {
        Timestamp at = h.allocate();
        assertThat(one.client.end(new CommitForm.Commit(at, List.of(ALL), ReplicaHarness.NEVER)))
            .isEqualTo(new Answer.Committed(at));
        ended.add(new Ended(one.client.id, at));
      }
    }

    private void abort(Open one) {
      open.remove(one);
      if (one.client.anchor != null) {
        one.client.end(new CommitForm.Abort(List.of(ALL)));
        ended.add(new Ended(one.client.id, null));
      }
    }

    private void resolve(Ended one, KeySpan span) {
      sweep(span, part -> h.ask(new Request.ResolveIntent(part, one.id, one.at)));
    }

    private void sweep(KeySpan span, Function<KeySpan, Answer> page) {
      for (KeySpan part : ranges(span)) {
        Answer answer = page.apply(part);
        while (answer instanceof Answer.Partial(Key resume)) {
          answer = page.apply(new KeySpan(resume, part.end()));
        }
        assertThat(answer).isEqualTo(new Answer.Done());
      }
    }

    /// Some boundaries are the successor of a row, under which a run may be stored.
    private void split() {
      Key row = row(random.nextInt(KEYS));
      Key at = random.nextBoolean() ? row.next() : row;
      // A split inside a row's versions is refused, and when a row gets them differs by design.
      ended.forEach(it -> resolve(it, KeySpan.of(row)));
      log.add(h.ask(new Request.Split(at)).getClass().getSimpleName());
    }

    private void scan(Client reader) {
      boolean reverse = random.nextBoolean();
      int limit = random.nextInt(4) * 3;
      int sequence = random.nextBoolean() ? Integer.MAX_VALUE : random.nextInt(reader.sequence + 1);
      TransactionHeader header =
          new TransactionHeader(reader.id, reader.anchor, new NodeId(1), reader.s, sequence);
      StringBuilder rows = new StringBuilder();
      for (KeySpan part : ranges(span())) {
        for (KeySpan rest = part; rest != null; ) {
          Request scan =
              new Request.Scan(
                  rest, reverse, null, limit, 0, LockStrength.NONE, WaitPolicy.WAIT, List.of());
          Answer.Pairs page =
              (Answer.Pairs) h.send(header, List.of(scan), reader.budget).getFirst();
          page.pairs().forEach(it -> rows.append(it.key()).append('=').append(text(it.value())));
          Key resume = page.resume();
          rest = resume == null ? null : reverse ? rest.before(resume) : rest.from(resume);
        }
      }
      log.add(rows.toString());
    }

    private void readChanges() {
      Timestamp to = h.allocate();
      for (KeySpan part : ranges(ALL)) {
        ChangePosition at = new ChangePosition(part.start(), to);
        while (at != null) {
          KeySpans rest = KeySpans.of(new KeySpan(at.key(), part.end()));
          ChangeQuery query = new ChangeQuery(rest, streamed, to, ChangeMode.ALL, false, true);
          ChangePage page =
              ((Answer.Changes) h.ask(new Request.Upkeep.ReadChanges(query, at.newest(), 1 << 20)))
                  .page();
          page.changes().forEach(it -> log.add(it.key() + " became " + text(it.value())));
          at = page.resume();
        }
      }
      streamed = to;
    }

    /// Logs the intents of open transactions, and checks all ways to find and count intents.
    private void compareIntents() {
      for (KeySpan part : ranges(ALL)) {
        Replica replica = h.at(part.start());
        KeySpan range = replica.state().span();
        IntentIndex rebuilt = new IntentIndex();
        rebuilt.rebuild(h.engine, range);
        List<RunDirectory.Entry> runs = replica.intentIndex().runs().overlapping(KeySpan.ALL);
        assertThat(runs).isEqualTo(rebuilt.runs().overlapping(KeySpan.ALL));
        assertThat(runs).allMatch(run -> range.contains(run.span()));
        hadRuns |= !runs.isEmpty();
        int count = 0;
        try (IntentCursor cursor = new MvccReader(h.engine, rebuilt).intentsIn(range)) {
          for (; cursor.advance(); count++) {
            Intent intent = cursor.intent();
            assertThat(describe(replica.reader().intent(cursor.key()))).isEqualTo(describe(intent));
            if (open.stream().anyMatch(it -> intent.isOf(it.client.id))) {
              log.add(cursor.key() + " has " + describe(intent));
            }
          }
        }
        RangeStatistics counted = StatisticsScan.count(h.engine, range);
        assertThat(counted.intents()).isEqualTo(count);
        if (!replica.state().statistics().isEstimate()) {
          assertThat(replica.state().statistics()).isEqualTo(counted);
        }
      }
    }

    private static String describe(@Nullable Intent intent) {
      return intent == null
          ? "none"
          : List.of(
                  intent.transaction(),
                  intent.anchor(),
                  intent.gateway(),
                  intent.timestamp(),
                  intent.floor(),
                  intent.values().stream()
                      .map(it -> it.sequence() + ":" + text(it.value()))
                      .toList())
              .toString();
    }

    private List<String> entries(Family family) {
      List<String> entries = new ArrayList<>();
      try (EngineIterator it = h.engine.iterator(family, ALL.start().bytes(), ALL.end().bytes())) {
        for (it.seekToFirst(); it.isValid(); it.next()) {
          entries.add(
              HexFormat.of().formatHex(it.key()) + " " + HexFormat.of().formatHex(it.value()));
        }
      }
      return entries;
    }
  }
}
