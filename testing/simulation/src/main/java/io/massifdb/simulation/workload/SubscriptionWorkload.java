package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The bank and a log without a key, while another database subscribes to them. The subscription is
/// first enabled under the faults, and now and then disabled.
///
/// After the first copy each read of the subscriber must add up, have each entry of the log once,
/// and have all that an earlier read had or that the subscriber has confirmed to the slot.
final class SubscriptionWorkload implements Workload {
  private static final String STANDBY = "standby";
  private static final String ENABLE = "ALTER SUBSCRIPTION follower ENABLE";

  /// The log holds the numbers from `low` to `high`.
  private static final List<String> LOG =
      List.of(
          "CREATE TABLE IF NOT EXISTS bounds (id INT PRIMARY KEY, low BIGINT, high BIGINT)",
          "CREATE TABLE IF NOT EXISTS log (n BIGINT)",
          "ALTER TABLE log REPLICA IDENTITY FULL",
          "INSERT INTO bounds VALUES (1, 1, 0) ON CONFLICT DO NOTHING");

  private final BankWorkload bank;
  private final Map<Integer, Actor> readers = new TreeMap<>();

  /// What the subscriber must have from now on.
  private final Set<Long> dueTransfers = new TreeSet<>();

  private long dueEntry;
  private long acknowledgedEntry;
  private @Nullable Mark mark;
  private boolean enabled;
  private boolean copied;
  private boolean finishing;
  private boolean caughtUp;

  /// A position of the publisher, with what was acknowledged before it was read.
  private record Mark(String lsn, Set<Long> transfers, long entry) {}

  SubscriptionWorkload(Isolation isolation, SeededRandom random) {
    this.bank = new BankWorkload(Banks.draw(random), isolation, random);
  }

  @Override
  public List<String> setup() {
    return Stream.concat(bank.setup().stream(), LOG.stream()).toList();
  }

  @Override
  public void prepare(Actor actor) {
    actor.untilDone("CREATE PUBLICATION everything FOR ALL TABLES");
    actor.untilDone("CREATE DATABASE " + STANDBY);
    Actor standby = onStandby(actor);
    setup().stream().filter(sql -> !sql.startsWith("INSERT")).forEach(standby::untilDone);
    standby.untilDone(
        "CREATE SUBSCRIPTION follower CONNECTION 'dbname=massif' PUBLICATION everything"
            + " WITH (enabled = false)");
  }

  private Actor onStandby(Actor actor) {
    return readers.computeIfAbsent(actor.number(), _ -> actor.in(STANDBY));
  }

  @Override
  public String split(SeededRandom random) {
    return bank.split(random);
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (actor.number() == 1 && random.chance(enabled ? 0.02 : 0.3)) {
      String sql = enabled ? "ALTER SUBSCRIPTION follower DISABLE" : ENABLE;
      enabled = onStandby(actor).alone(_ -> {}, sql) == ClientOutcome.COMMITTED && !enabled;
    } else if (random.chance(0.25)) {
      var _ = passesMark(actor);
      var _ = audit(onStandby(actor));
    } else if (random.chance(0.3)) {
      append(actor);
    } else {
      bank.act(actor);
    }
  }

  /// The lock on the row of bounds puts all changes of the log in one order.
  private void append(Actor actor) {
    long[] entry = new long[1];
    ClientOutcome outcome =
        actor.transact(
            Isolation.READ_COMMITTED.begin(),
            () -> {
              entry[0] =
                  actor.column("UPDATE bounds SET high = high + 1 RETURNING high").getFirst();
              if (actor.random().chance(0.1)) {
                var _ =
                    actor.query(actor.random().chance(0.3) ? "TRUNCATE log" : "DELETE FROM log");
                actor.expectTag("UPDATE 1", "UPDATE bounds SET low = high");
              }
              actor.expectTag("INSERT 0 1", "INSERT INTO log VALUES ($1)", entry[0]);
              return true;
            });
    if (outcome == ClientOutcome.COMMITTED) {
      acknowledgedEntry = Math.max(acknowledgedEntry, entry[0]);
    }
  }

  /// Waits as a switchover does: it notes a position, and later finds the slot beyond it.
  private boolean passesMark(Actor actor) {
    Mark noted = mark;
    if (noted == null) {
      Set<Long> transfers = bank.history().mustSee();
      long entry = acknowledgedEntry;
      for (String lsn : texts(actor, "SELECT pg_current_wal_lsn()")) {
        mark = new Mark(lsn, transfers, entry);
      }
      return false;
    }
    String passed =
        "SELECT 1 FROM pg_replication_slots WHERE slot_name = 'follower'"
            + " AND confirmed_flush_lsn >= '%s'".formatted(noted.lsn());
    if (texts(actor, passed).isEmpty()) {
      return false;
    }
    dueTransfers.addAll(noted.transfers());
    dueEntry = Math.max(dueEntry, noted.entry());
    mark = null;
    return true;
  }

  /// Returns false if the subscriber could not be judged.
  private boolean audit(Actor standby) {
    for (String error :
        texts(
            standby,
            "SELECT last_error FROM pg_stat_subscription"
                + " WHERE left(last_error_code, 2) IN ('22', '23', 'P0', 'XX')")) {
      throw new InvariantViolation("the subscription has stopped: " + error);
    }
    // Until then the tables may come from different snapshots.
    if (!copied
        && !texts(standby, "SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel")
            .contains("t")) {
      return false;
    }
    copied = true;
    try {
      return auditBank(standby) && auditLog(standby);
    } catch (InvariantViolation e) {
      throw new InvariantViolation("the subscriber is wrong: " + e.getMessage());
    }
  }

  private boolean auditBank(Actor standby) {
    Set<Long> due = new TreeSet<>(dueTransfers);
    BankHistory.Snapshot seen = bank.read(standby, "BEGIN READ ONLY");
    if (seen != null) {
      bank.history().check(due, seen);
      seen.transfers().forEach(transfer -> dueTransfers.add(transfer.id()));
    }
    return seen != null;
  }

  private boolean auditLog(Actor standby) {
    long due = dueEntry;
    List<String> seen =
        texts(standby, "SELECT low, high, array(SELECT n FROM log ORDER BY n) FROM bounds");
    if (seen.isEmpty()) {
      return false;
    }
    long high = Long.parseLong(seen.get(1));
    String entries =
        LongStream.rangeClosed(Long.parseLong(seen.getFirst()), high)
            .mapToObj(Long::toString)
            .collect(Collectors.joining(",", "{", "}"));
    if (seen.size() != 3 || !seen.getLast().equals(entries)) {
      throw new InvariantViolation("the log does not have each entry once: " + seen);
    }
    if (high < due) {
      throw new InvariantViolation("the log ends at " + high + ", before " + due);
    }
    dueEntry = Math.max(dueEntry, high);
    return true;
  }

  /// Returns the values of all rows, or none if the query has failed.
  private static List<String> texts(Actor actor, String sql) {
    List<String> values = new ArrayList<>();
    var _ =
        actor.alone(
            answer ->
                answer
                    .rows()
                    .forEach(row -> row.forEach(it -> values.add(Objects.requireNonNull(it)))),
            sql);
    return values;
  }

  /// The subscriber catches up with all that the source has. It then leaves no slot, job or hold.
  @Override
  public boolean finish(Actor actor) {
    Actor standby = onStandby(actor);
    if (!finishing) {
      mark = null;
      finishing = bank.finish(actor);
      return false;
    }
    if (!caughtUp) {
      standby.attempt(ENABLE);
      boolean passed = passesMark(actor);
      caughtUp = audit(standby) && passed;
      return false;
    }
    standby.attempt("DROP SUBSCRIPTION IF EXISTS follower");
    return texts(
            actor,
            """
            SELECT (SELECT count(*) FROM pg_replication_slots)
              + (SELECT count(*) FROM massif_internal.massif_jobs WHERE finished IS NULL)
              + (SELECT count(*) FROM massif_internal.massif_history_holds)
            """)
        .contains("0");
  }

  @Override
  public void judge() {
    bank.judge();
  }
}
