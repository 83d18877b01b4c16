package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.Connection.Answer;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.Attempt;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Lists in a table with local reads are read all the time and rarely appended to, in transactions
/// that also use the lists of an ordinary table. Beside them, children refer to parents in another
/// such table, and the parameter and an index come and go.
final class LocalReadsWorkload implements Workload {
  /// The keys below this one lie in the mirrored table, and as many from here on in the other.
  private static final int MIRRORED = 4;

  /// The mirrored lists below this key have a row from the start.
  private static final int PRESENT = 2;

  /// Pairs of a change and its reversal.
  private static final List<String> CHANGES =
      List.of(
          "ALTER TABLE mirrored RESET (local_reads)",
          "ALTER TABLE mirrored SET (local_reads = true)",
          "DROP INDEX IF EXISTS mirrored_other",
          "CREATE INDEX IF NOT EXISTS mirrored_other ON mirrored (other)");

  private final Isolation isolation;
  private final double writeShare;
  private final double changeShare;
  private final Histories histories = new Histories();

  /// For each key, the appends whose commit a client was told of.
  private final Map<Long, List<Long>> acknowledged = new TreeMap<>();

  private long lastValue;
  private long lastParent = 1;

  LocalReadsWorkload(Isolation isolation, SeededRandom random) {
    this.isolation = isolation;
    this.writeShare = 0.02 * (1 + random.nextInt(5));
    this.changeShare = random.chance(0.5) ? 0.01 : 0;
  }

  @Override
  public List<String> setup() {
    String lists = " (id INT PRIMARY KEY, other INT NOT NULL, val TEXT NOT NULL)";
    return List.of(
        "CREATE TABLE IF NOT EXISTS mirrored" + lists + " WITH (local_reads = true)",
        "CREATE INDEX IF NOT EXISTS mirrored_other ON mirrored (other)",
        "INSERT INTO mirrored SELECT i, -i, '' FROM generate_series(0, %d) i ON CONFLICT DO NOTHING"
            .formatted(PRESENT - 1),
        "CREATE TABLE IF NOT EXISTS ordinary" + lists,
        "CREATE TABLE IF NOT EXISTS parents (id INT PRIMARY KEY) WITH (local_reads = true)",
        "INSERT INTO parents VALUES (0), (1) ON CONFLICT DO NOTHING",
        "CREATE TABLE IF NOT EXISTS children (id BIGINT PRIMARY KEY,"
            + " parent INT REFERENCES parents ON DELETE CASCADE)");
  }

  @Override
  public String split(SeededRandom random) {
    long key = random.nextInt(2 * MIRRORED);
    return "ALTER TABLE " + table(key) + " SPLIT AT VALUES (" + key + ")";
  }

  private static String table(long key) {
    return key < MIRRORED ? "mirrored" : "ordinary";
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (random.chance(changeShare)) {
      int change = 2 * random.nextInt(CHANGES.size() / 2);
      actor.attempt(CHANGES.get(change));
      actor.sleep(Duration.ofMillis(random.nextInt(300)));
      actor.attempt(CHANGES.get(change + 1));
    } else if (random.chance(0.2)) {
      refer(actor);
    } else if (random.chance(writeShare / 2)) {
      appendAlone(actor);
    } else {
      boolean writesMirrored = random.chance(writeShare);
      var _ =
          transact(
              actor,
              isolation.begin(),
              lists -> {
                do {
                  lists.step(writesMirrored);
                } while (random.chance(0.65));
              });
    }
  }

  /// A statement of its own that could be a point write.
  private void appendAlone(Actor actor) {
    long key = actor.random().nextInt(PRESENT);
    long value = ++lastValue;
    Attempt attempt = histories.history().begin(actor.number(), actor.tick());
    attempt.append(key, value);
    ClientOutcome outcome =
        actor.alone(
            Actor.expecting("UPDATE 1"),
            "UPDATE mirrored SET val = val || $1 WHERE id = $2",
            value + " ",
            key);
    if (Histories.end(actor, attempt, outcome) == ClientOutcome.COMMITTED) {
      acknowledge(key, value);
    }
  }

  private void acknowledge(long key, long value) {
    acknowledged.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  private boolean transact(Actor actor, String begin, Consumer<Lists> body) {
    Map<Long, List<Long>> due = new TreeMap<>();
    acknowledged.forEach((key, values) -> due.put(key, List.copyOf(values)));
    Map<Long, Long> keysOfAppends = new TreeMap<>();
    ClientOutcome outcome =
        histories.record(
            actor,
            begin,
            attempt -> {
              body.accept(new Lists(actor, attempt, due, keysOfAppends));
              return true;
            });
    if (outcome == ClientOutcome.COMMITTED) {
      keysOfAppends.forEach((value, key) -> acknowledge(key, value));
    }
    return outcome == ClientOutcome.COMMITTED;
  }

  /// The lists as one transaction uses them.
  private final class Lists {
    private final Actor actor;
    private final Attempt attempt;

    /// The history check knows real time only at SERIALIZABLE, but no level may miss these.
    private final Map<Long, List<Long>> due;

    private final Map<Long, Long> keysOfAppends;

    Lists(Actor actor, Attempt attempt, Map<Long, List<Long>> due, Map<Long, Long> keysOfAppends) {
      this.actor = actor;
      this.attempt = attempt;
      this.due = due;
      this.keysOfAppends = keysOfAppends;
    }

    void step(boolean writesMirrored) {
      SeededRandom random = actor.random();
      long mirrored = random.nextInt(MIRRORED);
      long ordinary = MIRRORED + (long) random.nextInt(MIRRORED);
      if (writesMirrored && random.chance(0.4)) {
        append(mirrored);
        return;
      }
      switch (random.nextInt(7)) {
        case 0 -> append(ordinary);
        case 1 -> read(ordinary, ordinary + 1, "id = " + ordinary);
        case 2 -> read(mirrored, mirrored + 1, "other = " + -mirrored);
        case 3 -> read(mirrored, MIRRORED, "id >= " + mirrored + " ORDER BY id DESC");
        case 4 -> read(0, MIRRORED, "true");
        default -> read(mirrored, mirrored + 1, "id = " + mirrored);
      }
    }

    private void append(long key) {
      long value = ++lastValue;
      attempt.append(key, value);
      keysOfAppends.put(value, key);
      actor.expectTag(
          "INSERT 0 1",
          "INSERT INTO %s AS t VALUES ($1, $2, $3) ON CONFLICT (id)".formatted(table(key))
              + " DO UPDATE SET val = t.val || excluded.val",
          key,
          -key,
          value + " ");
    }

    /// The condition must select the keys from `from` to `to`, exclusively.
    void read(long from, long to, String condition) {
      Map<Long, List<Long>> found = new TreeMap<>();
      for (List<@Nullable String> row :
          actor.query("SELECT id, val FROM " + table(from) + " WHERE " + condition).rows()) {
        found.put(
            Long.valueOf(Objects.requireNonNull(row.getFirst())),
            Arrays.stream(Objects.requireNonNull(row.get(1)).split(" ", -1))
                .filter(it -> !it.isEmpty())
                .map(Long::valueOf)
                .toList());
      }
      LongStream.range(from, to).forEach(key -> saw(key, found.getOrDefault(key, List.of())));
    }

    private void saw(long key, List<Long> values) {
      if (!values.containsAll(due.getOrDefault(key, List.of()))) {
        throw new InvariantViolation(
            "list %d was read as %s after %s were acknowledged"
                .formatted(key, values, due.get(key)));
      }
      attempt.readList(key, values.stream().mapToLong(Long::longValue).toArray());
    }
  }

  /// No parent ever comes back, so an orphan stays until the end.
  private void refer(Actor actor) {
    boolean replaces = actor.random().chance(2 * writeShare);
    var _ =
        actor
            .tolerating("23503")
            .transact(
                isolation.begin(),
                () -> {
                  if (replaces) {
                    long parent = ++lastParent;
                    var _ = actor.query("INSERT INTO parents VALUES ($1)", parent);
                    var _ = actor.query("DELETE FROM parents WHERE id < $1", parent - 1);
                  } else {
                    long parent = lastParent - actor.random().nextInt(2);
                    var _ =
                        actor.query("INSERT INTO children VALUES ($1, $2)", ++lastValue, parent);
                  }
                  return true;
                });
  }

  @Override
  public boolean finish(Actor actor) {
    return transact(
            actor,
            "BEGIN READ ONLY",
            lists -> {
              lists.read(0, MIRRORED, "true");
              lists.read(MIRRORED, 2L * MIRRORED, "true");
            })
        && actor.alone(
                LocalReadsWorkload::expectNoOrphans,
                "SELECT id FROM children c WHERE NOT EXISTS"
                    + " (SELECT FROM parents p WHERE p.id = c.parent)")
            == ClientOutcome.COMMITTED;
  }

  private static void expectNoOrphans(Answer orphans) {
    if (!orphans.rows().isEmpty()) {
      throw new InvariantViolation("children without a parent: " + orphans.rows());
    }
  }

  @Override
  public void judge() {
    histories.judge(isolation.model());
  }
}
