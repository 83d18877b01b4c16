package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.BulkTable.Ids;
import io.massifdb.simulation.workload.ChangeHistory.Written;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Large statements on a table with a unique and a plain index ([BulkWriter]), beside writers of
/// single rows, readers of the present and the past, and consumers of the changes. Each transaction
/// draws its own isolation level. [ChangeHistory] judges the streams, and [BulkHistory] the rest.
final class BulkWorkload implements Restorable {
  private static final List<String> TABLES = List.of(BulkTable.NAME, "journal");
  private static final List<Isolation> LEVELS = List.of(Isolation.values());
  private static final int LARGE_ROWS_MAX = 40;

  private final Map<Long, Written> written = new TreeMap<>();
  private final ChangeHistory feed = new ChangeHistory("the feed", written);
  private final ChangeHistory slot = new ChangeHistory("the slot", written);
  private final SlotConsumer slotConsumer = new SlotConsumer(slot);
  private final BulkHistory history = new BulkHistory();

  /// Past moments of the cluster's time, in milliseconds.
  private final List<Long> moments = new ArrayList<>();

  private final boolean readCommitted;

  /// A publication makes writers keep a journal, so only some runs have one.
  private final boolean published;

  /// In some runs the feed is only read at the end, and never pushes a writer.
  private final double consumerChance;

  /// With few writers, the rows stay cached between their writes.
  private final double writerChance;

  private int splitsLeft = 4;
  private long lastTag;
  private long finalTag;

  /// @param readCommitted whether all writers use that level
  BulkWorkload(boolean readCommitted, SeededRandom random) {
    this.readCommitted = readCommitted;
    published = random.chance(0.3);
    consumerChance = random.chance(0.3) ? 0 : 0.05;
    writerChance = random.chance(0.3) ? 0.25 : 0.55;
  }

  @Override
  public List<String> setup() {
    List<String> statements = new ArrayList<>(BulkTable.setup());
    statements.add("CREATE TABLE IF NOT EXISTS journal (id BIGINT PRIMARY KEY, tag BIGINT)");
    return statements;
  }

  @Override
  public void prepare(Actor actor) {
    if (published) {
      SlotConsumer.create(actor, TABLES);
    }
    FeedConsumer.create(actor);
    load(actor, LongStream.range(0, BulkTable.IDS).boxed().toList());
  }

  @Override
  public String split(SeededRandom random) {
    return splitAt(random.nextInt(BulkTable.IDS));
  }

  private static String splitAt(long id) {
    return "ALTER TABLE bulk SPLIT AT VALUES (%d)".formatted(id);
  }

  /// Splits the range in the middle of an open transaction's rows. A split at a random time seldom
  /// meets any.
  private void splitWithin(Actor writer, Ids ids) {
    splitsLeft--;
    Actor other = writer.in("massif");
    other.attempt(splitAt((ids.first() + ids.last()) / 2));
    other.reconnect();
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (random.chance(consumerChance)) {
      FeedConsumer.start(actor, feed);
    }
    if (published && random.chance(consumerChance)) {
      slotConsumer.consume(actor, 1 << random.nextInt(12));
    }
    var _ = actor.tolerating("23505");
    int choice = random.nextInt(10);
    if (random.chance(writerChance)) {
      switch (choice) {
        case 0 -> loadMissing(actor, Ids.draw(random, random.chance(0.7) ? LARGE_ROWS_MAX : 1));
        case 1, 2 -> updateOne(actor);
        case 3, 4 -> change(actor, 2);
        case 5, 6 -> eraseAndRefill(actor);
        default -> change(actor, LARGE_ROWS_MAX);
      }
    } else {
      switch (choice) {
        case 0 -> noteMoment(actor);
        case 1, 2 -> readPast(actor);
        case 3 -> checkIndexes(actor);
        default -> readPresent(actor, random.chance(0.5) ? Ids.ALL : Ids.draw(random, 20));
      }
    }
  }

  // ---- writers

  private interface Writing {
    ClientOutcome run(long tag, Written writes);
  }

  private ClientOutcome write(Actor actor, Writing writing) {
    long tag = ++lastTag;
    Written writes = new Written(actor.tick());
    written.put(tag, writes);
    writes.outcome = writing.run(tag, writes);
    writes.endedTick = actor.tick();
    return writes.outcome;
  }

  private void change(Actor actor, int rowsMax) {
    transact(actor, writer -> change(actor, writer, rowsMax));
  }

  /// An erasure stays whole only if its transaction leaves the rows alone. Later ones need rows.
  private void eraseAndRefill(Actor actor) {
    SeededRandom random = actor.random();
    int margin = BulkTable.IDS / 4;
    Ids ids = new Ids(random.nextInt(margin), BulkTable.IDS - 1L - random.nextInt(margin));
    loadMissing(actor, ids);
    transact(
        actor,
        writer -> {
          writer.erase(ids);
          writer.end();
          return true;
        });
    if (random.chance(0.6)) {
      loadMissing(actor, ids);
    }
  }

  /// @param body returns false to roll back
  private void transact(Actor actor, Predicate<BulkWriter> body) {
    Isolation isolation =
        readCommitted
            ? Isolation.READ_COMMITTED
            : LEVELS.get(actor.random().nextInt(LEVELS.size()));
    write(
        actor,
        (tag, writes) ->
            actor.transact(
                isolation.begin(), () -> body.test(new BulkWriter(actor, isolation, tag, writes))));
  }

  /// Later statements often return to the same rows. False to roll back.
  private boolean change(Actor actor, BulkWriter writer, int rowsMax) {
    SeededRandom random = actor.random();
    Ids ids = Ids.draw(random, rowsMax);
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      if (random.chance(0.05) && !moments.isEmpty()) {
        writer.undo(ids, someMoment(random));
      } else {
        writer.change(ids);
      }
      if (splitsLeft > 0 && ids.last() - ids.first() > LARGE_ROWS_MAX / 4 && random.chance(0.2)) {
        splitWithin(actor, ids);
      }
      if (random.chance(0.25)) {
        writer.detour(random.chance(0.7) ? ids : Ids.draw(random, rowsMax));
      } else if (random.chance(0.25)) {
        writer.checkOwnWrites(ids);
      } else if (random.chance(0.05)) {
        BulkTable.checkIndexes(actor);
      }
      ids = random.chance(0.6) ? ids : Ids.draw(random, rowsMax);
    }
    writer.end();
    return random.chance(0.85);
  }

  private void updateOne(Actor actor) {
    long id = actor.random().nextInt(BulkTable.IDS);
    write(
        actor,
        (tag, writes) -> {
          writes.note(BulkTable.row(id), true);
          return actor.alone(
              answer -> {
                Actor.numbers(answer)
                    .forEach(row -> writes.found.put(BulkTable.row(id), row.getFirst()));
                writes.rows.keySet().removeIf(_ -> answer.rows().isEmpty());
              },
              "UPDATE bulk SET prev = tag, tag = $1, kind = $2 WHERE id = $3 RETURNING prev",
              tag,
              BulkTable.kind(id, tag),
              id);
        });
  }

  private void loadMissing(Actor actor, Ids ids) {
    List<Long> missing = new ArrayList<>();
    var _ =
        actor.alone(
            answer -> Actor.numbers(answer).forEach(missing::addAll),
            "SELECT generate_series($1::bigint, $2::bigint) EXCEPT SELECT id FROM bulk ORDER BY 1",
            ids.first(),
            ids.last());
    if (!missing.isEmpty()) {
      load(actor, missing);
    }
  }

  /// Outside a transaction block, an INSERT or COPY checks its unique keys late.
  private void load(Actor actor, List<Long> ids) {
    write(
        actor,
        (tag, writes) -> {
          BulkWriter writer = new BulkWriter(actor, Isolation.SERIALIZABLE, tag, writes);
          return actor.alone(_ -> {}, writer.noteInserts(ids)::send);
        });
  }

  // ---- readers

  private void noteMoment(Actor actor) {
    var _ =
        actor.alone(
            answer -> moments.addAll(Actor.numbers(answer).getFirst()),
            "SELECT (extract(epoch FROM massif_cluster_time()) * 1000)::bigint");
  }

  /// Mostly a recent one, at which a large write may have been under way.
  private long someMoment(SeededRandom random) {
    return random.chance(0.7) ? moments.getLast() : moments.get(random.nextInt(moments.size()));
  }

  private void readPast(Actor actor) {
    if (moments.isEmpty() || actor.random().chance(0.5)) {
      noteMoment(actor);
    }
    if (!moments.isEmpty()) {
      long millis = someMoment(actor.random());
      var _ =
          readMoment(
              actor, "BEGIN AS OF SYSTEM TIME " + millis * 1_000_000, "a read of the past", millis);
    }
  }

  private boolean readMoment(Actor actor, String begin, String what, long millis) {
    return reads(
        actor,
        begin,
        () -> {
          history.readPast(what, millis, Ids.ALL, BulkTable.read(actor, Ids.ALL));
          BulkTable.checkIndexes(actor);
          return true;
        });
  }

  /// Some readers pause and read again, so that their snapshot falls behind what is cached.
  private boolean readPresent(Actor actor, Ids ids) {
    long begun = actor.tick();
    return reads(
        actor,
        "BEGIN READ ONLY",
        () -> {
          Map<Long, Long> first = BulkTable.read(actor, ids);
          history.readPresent(begun, actor.tick(), ids, first);
          if (actor.random().chance(0.3)) {
            actor.sleep(Duration.ofMillis(actor.random().nextInt(400)));
            Map<Long, Long> second = BulkTable.read(actor, ids);
            if (!Objects.equals(first, second)) {
              throw new InvariantViolation(
                  "one snapshot gave two answers: %s and %s".formatted(first, second));
            }
          }
          return true;
        });
  }

  private static boolean reads(Actor actor, String begin, BooleanSupplier body) {
    return actor.transact(begin, body) == ClientOutcome.COMMITTED;
  }

  private static boolean checkIndexes(Actor actor) {
    return actor.alone(
            problems -> {
              if (!problems.rows().isEmpty()) {
                throw new InvariantViolation("CHECK TABLE found " + problems.rows());
              }
            },
            "CHECK TABLE bulk")
        == ClientOutcome.COMMITTED;
  }

  @Override
  public LongFunction<Copy> expectCopy() {
    return millis -> reader -> readMoment(reader, "BEGIN READ ONLY", "a restored table", millis);
  }

  // ---- the end

  @Override
  public boolean finish(Actor actor) {
    if (finalTag == 0) {
      if (!readPresent(actor, Ids.ALL) || !checkIndexes(actor)) {
        return false;
      }
      ClientOutcome outcome =
          write(
              actor,
              (tag, writes) ->
                  actor.transact(
                      "BEGIN",
                      () -> {
                        new BulkWriter(actor, Isolation.SERIALIZABLE, tag, writes).end();
                        return true;
                      }));
      finalTag = outcome == ClientOutcome.COMMITTED ? lastTag : 0;
    }
    if (!feed.has(finalTag)) {
      FeedConsumer.start(actor, feed);
      actor.sleep(Duration.ofMillis(700));
    }
    if (published && !slot.has(finalTag)) {
      slotConsumer.consume(actor, 100_000);
    }
    return feed.has(finalTag) && (!published || slot.has(finalTag));
  }

  @Override
  public void judge() {
    feed.judge();
    if (published) {
      slot.judge();
    }
    history.judge(feed.tags(), written);
  }
}
