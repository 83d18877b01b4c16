package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.ChangeHistory.Row;
import io.massifdb.simulation.workload.ChangeHistory.Written;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writers of every kind of commit, and consumers of their changes that come and go on all nodes:
/// of the ordered feed itself, and of a replication slot. Each transaction writes its tag into its
/// rows, so that [ChangeHistory] can tell whether the stream has exactly the committed
/// transactions, whole and in order. Some transactions first read all tables, and the stream must
/// have built the same rows when it reaches them.
final class ChangeWorkload implements Workload {
  private static final String CHANGING = "changing";
  private static final String LOADED = "loaded";

  /// Tells a transaction that only deletes from others.
  private static final String JOURNAL = "journal";

  private static final List<String> TABLES = List.of(CHANGING, LOADED, JOURNAL);
  private static final int IDS = 40;
  private static final String UPSERT = " ON CONFLICT (id) DO UPDATE SET tag = excluded.tag";

  private final Map<Long, Written> written = new TreeMap<>();
  private final ChangeHistory feed = new ChangeHistory("the feed", written);
  private final ChangeHistory slot = new ChangeHistory("the slot", written);
  private final SlotConsumer slotConsumer = new SlotConsumer(slot);
  private final Isolation isolation;

  /// In some runs consumers are rare, and meet a backlog.
  private final double consumerChance;

  /// In some runs only: with a node down, everybody waits for a TRUNCATE.
  private final boolean reloads;

  /// In some runs each table is the only partition of a parent, and moves between tenant groups.
  private final boolean grouped;

  private long lastTag;
  private long finalTag;

  ChangeWorkload(Isolation isolation, SeededRandom random) {
    this.isolation = isolation;
    grouped = Groups.areUsed(random);
    reloads = random.chance(0.35);
    consumerChance = random.chance(0.25) ? 0.01 : 0.08;
  }

  @Override
  public List<String> setup() {
    List<String> statements = new ArrayList<>();
    for (String table : TABLES) {
      String create = "CREATE TABLE IF NOT EXISTS %s (id BIGINT PRIMARY KEY, tag BIGINT)";
      if (grouped) {
        statements.add(create.formatted(parent(table)) + " PARTITION BY LIST (id)" + Groups.CLAUSE);
        statements.add(
            "CREATE TABLE IF NOT EXISTS %s PARTITION OF %s DEFAULT"
                .formatted(table, parent(table)));
      } else {
        statements.add(create.formatted(table));
      }
    }
    return statements;
  }

  private static String parent(String table) {
    return "all_" + table;
  }

  @Override
  public void prepare(Actor actor) {
    SlotConsumer.create(actor, TABLES);
    FeedConsumer.create(actor);
    FeedConsumer.start(actor, feed);
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE %s SPLIT AT VALUES (%d)"
        .formatted(
            random.chance(0.7) ? CHANGING : TABLES.get(1 + random.nextInt(2)), random.nextInt(IDS));
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (random.chance(consumerChance)) {
      FeedConsumer.start(actor, feed);
    }
    if (random.chance(consumerChance)) {
      actor.reconnect();
      slotConsumer.consume(actor, 1 << random.nextInt(12));
    }
    if (grouped && random.chance(0.02)) {
      Groups.regroup(actor, parent(TABLES.get(random.nextInt(TABLES.size()))));
    }
    long tag = ++lastTag;
    Written writes = new Written(actor.tick());
    written.put(tag, writes);
    double luck = random.nextDouble();
    if (luck < 0.3) {
      writes.outcome = updateOne(actor, tag, writes);
    } else if (luck < 0.35) {
      writes.outcome = audit(actor, tag, writes);
    } else {
      writes.outcome =
          actor.transact(
              isolation.begin(),
              () -> {
                if (reloads && luck < 0.39) {
                  reload(actor, tag, writes);
                } else {
                  change(actor, tag, writes);
                }
                return random.chance(0.85);
              });
    }
    writes.endedTick = actor.tick();
  }

  /// A point write.
  private static ClientOutcome updateOne(Actor actor, long tag, Written writes) {
    long id = actor.random().nextInt(IDS);
    writes.note(new Row(CHANGING, id), true);
    return actor.alone(
        answer -> writes.rows.keySet().removeIf(_ -> answer.tag().equals("UPDATE 0")),
        "UPDATE changing SET tag = $1 WHERE id = $2",
        tag,
        id);
  }

  /// Changes a few rows or a run of them; their ids ascend, so that none is changed twice.
  private static void change(Actor actor, long tag, Written writes) {
    SeededRandom random = actor.random();
    for (long id = random.nextInt(IDS); id < IDS; id += 1 + random.nextInt(IDS / 2)) {
      if (random.chance(0.15)) {
        var _ = actor.query("SAVEPOINT detour");
        upsert(actor, CHANGING, 0, random.nextInt(IDS), -tag);
        var _ = actor.query("ROLLBACK TO detour");
      }
      if (random.chance(0.15)) {
        passThrough(actor, tag, writes);
      }
      if (random.chance(0.25)) {
        if (actor.query("DELETE FROM changing WHERE id = $1", id).tag().equals("DELETE 1")) {
          writes.note(new Row(CHANGING, id), false);
        }
      } else {
        long last = random.chance(0.2) ? id + random.nextInt(IDS - (int) id) : id;
        upsert(actor, CHANGING, id, last, tag);
        note(writes, CHANGING, id, last);
        id = last;
      }
    }
    if (!writes.rows.containsValue(true) || random.chance(0.3)) {
      upsert(actor, JOURNAL, tag, tag, tag);
      note(writes, JOURNAL, tag, tag);
    }
  }

  /// A row comes, changes its key and goes. Only the order of the changes shows it.
  private static void passThrough(Actor actor, long tag, Written writes) {
    Row first = new Row(JOURNAL, -2 * tag);
    Row second = new Row(JOURNAL, first.id() - 1);
    upsert(actor, JOURNAL, first.id(), first.id(), tag);
    var _ = actor.query("UPDATE journal SET id = id - 1 WHERE id = $1", first.id());
    var _ = actor.query("DELETE FROM journal WHERE id = $1", second.id());
    writes.order.addAll(List.of(first, first, second, second));
  }

  /// With a small write buffer the rows are ingested, beneath the commit.
  private static void reload(Actor actor, long tag, Written writes) {
    int last = actor.random().nextInt(IDS);
    writes.truncated.add(LOADED);
    note(writes, LOADED, 0, last);
    var _ = actor.query("TRUNCATE loaded");
    var _ =
        actor.query(
            "INSERT INTO loaded SELECT g, %d FROM generate_series(0, %d) g".formatted(tag, last));
  }

  private static ClientOutcome audit(Actor actor, long tag, Written writes) {
    note(writes, JOURNAL, tag, tag);
    return actor.transact(
        "BEGIN",
        () -> {
          Map<Row, Long> rows = new TreeMap<>();
          for (String table : TABLES) {
            actor
                .numbers("SELECT id, tag FROM " + table)
                .forEach(row -> rows.put(new Row(table, row.getFirst()), row.getLast()));
          }
          writes.saw = rows;
          upsert(actor, JOURNAL, tag, tag, tag);
          return true;
        });
  }

  private static void upsert(Actor actor, String table, long first, long last, long tag) {
    var _ =
        actor.query(
            "INSERT INTO %s SELECT g, %d FROM generate_series(%d, %d) g%s"
                .formatted(table, tag, first, last, UPSERT));
  }

  private static void note(Written writes, String table, long first, long last) {
    for (long id = first; id <= last; id++) {
      writes.note(new Row(table, id), true);
    }
  }

  @Override
  public boolean finish(Actor actor) {
    if (finalTag == 0) {
      long tag = ++lastTag;
      Written writes = new Written(actor.tick());
      written.put(tag, writes);
      writes.outcome = audit(actor, tag, writes);
      finalTag = writes.outcome == ClientOutcome.COMMITTED ? tag : 0;
    }
    if (!feed.has(finalTag)) {
      FeedConsumer.start(actor, feed);
      actor.sleep(Duration.ofMillis(700));
    }
    if (!slot.has(finalTag)) {
      slotConsumer.consume(actor, 100_000);
    }
    return feed.has(finalTag) && slot.has(finalTag);
  }

  @Override
  public void judge() {
    feed.judge();
    slot.judge();
  }
}
