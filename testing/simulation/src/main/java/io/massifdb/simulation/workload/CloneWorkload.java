package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The bank, while its first client also clones it, now and as of noted moments. In a clone it then
/// drops or truncates a table, and restores that. A clone must add up, have every transfer that was
/// acknowledged before its moment and none that was asked for after, and be whole or absent.
final class CloneWorkload implements Workload {
  private final BankWorkload bank;
  private final List<Moment> moments = new ArrayList<>();

  /// The clones whose statements failed, and which may exist all the same.
  private final List<Clone> doubtful = new ArrayList<>();

  private int clones;
  private boolean undoneAtLast;

  /// With the transfers that were certain before it, and those that were asked for by its end.
  ///
  /// @param asked null if the end is not known
  private record Moment(String clause, Set<Long> certain, @Nullable Set<Long> asked) {}

  private record Clone(String database, Moment moment) {}

  CloneWorkload(Isolation isolation, SeededRandom random) {
    this.bank = new BankWorkload(Banks.draw(random), isolation, random);
  }

  @Override
  public List<String> setup() {
    return bank.setup();
  }

  @Override
  public String split(SeededRandom random) {
    return bank.split(random);
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (actor.number() != 1 || random.chance(0.5)) {
      bank.act(actor);
    } else if (random.chance(0.3)) {
      Set<Long> certain = bank.history().mustSee();
      String clause = clauseOfNow(actor);
      if (clause != null) {
        moments.add(new Moment(clause, certain, bank.history().asked()));
      }
    } else {
      var _ =
          cloneAndUndo(actor, moments.isEmpty() || random.chance(0.5) ? null : moments.getLast());
    }
  }

  private static @Nullable String clauseOfNow(Actor actor) {
    List<@Nullable String> row = new ArrayList<>();
    var _ =
        actor.alone(answer -> row.addAll(answer.rows().getFirst()), "SELECT massif_cluster_time()");
    actor.sleep(Duration.ofMillis(2));
    return row.isEmpty() ? null : " AS OF SYSTEM TIME '" + row.getFirst() + "'";
  }

  /// Returns whether every step has succeeded.
  private boolean cloneAndUndo(Actor actor, @Nullable Moment past) {
    String database = "clone" + ++clones;
    Set<Long> certain = bank.history().mustSee();
    boolean made =
        succeeds(
            actor,
            "CREATE DATABASE "
                + database
                + " TEMPLATE massif"
                + (past == null ? "" : past.clause()));
    Moment moment = past != null ? past : new Moment("", certain, bank.history().asked());
    if (!made) {
      // The statement may have begun after its client gave up.
      doubtful.add(new Clone(database, past != null ? past : new Moment("", certain, null)));
      return false;
    }
    Actor inClone = actor.in(database);
    boolean undone = judge(inClone, moment) && undo(inClone) && judge(inClone, moment);
    inClone.reconnect();
    actor.attempt("DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
    return undone;
  }

  private boolean undo(Actor actor) {
    String table = actor.random().chance(0.5) ? "accounts0" : "transfers";
    if (bank.banks() == Banks.GROUPED && actor.random().chance(0.5)) {
      table = bank.banks().leaf(table, actor.random());
    }
    String before = clauseOfNow(actor);
    return before != null
        && succeeds(actor, (actor.random().chance(0.5) ? "DROP TABLE " : "TRUNCATE ") + table)
        && succeeds(actor, "RESTORE TABLE " + table + before);
  }

  private static boolean succeeds(Actor actor, String sql) {
    return actor.alone(_ -> {}, sql) == ClientOutcome.COMMITTED;
  }

  /// False when the cloned bank could not be read.
  private boolean judge(Actor reader, Moment moment) {
    BankHistory.Snapshot cloned = bank.read(reader, "BEGIN READ ONLY");
    if (cloned == null) {
      return false;
    }
    try {
      bank.history().check(moment.certain(), cloned);
    } catch (InvariantViolation e) {
      throw new InvariantViolation("a cloned bank is wrong: " + e.getMessage());
    }
    for (BankHistory.Transfer transfer : cloned.transfers()) {
      if (moment.asked() != null && !moment.asked().contains(transfer.id())) {
        throw new InvariantViolation("a cloned bank is wrong: it has the later " + transfer);
      }
    }
    return true;
  }

  /// Each call takes one step: a last clone, the end of all jobs and holds, and the doubtful
  /// clones.
  @Override
  public boolean finish(Actor actor) {
    if (!undoneAtLast) {
      undoneAtLast = cloneAndUndo(actor, null);
      return false;
    }
    if (count(actor, "massif_internal.massif_jobs WHERE finished IS NULL") != 0
        || count(actor, "massif_internal.massif_history_holds") != 0) {
      return false;
    }
    return judgeDoubtful(actor) && bank.finish(actor);
  }

  private boolean judgeDoubtful(Actor actor) {
    while (!doubtful.isEmpty()) {
      Clone clone = doubtful.getLast();
      long found = count(actor, "pg_database WHERE datname = '" + clone.database() + "'");
      Actor reader = actor.in(clone.database());
      boolean judged = found == 0 || (found > 0 && judge(reader, clone.moment()));
      reader.reconnect();
      if (!judged) {
        return false;
      }
      doubtful.removeLast();
    }
    return true;
  }

  /// Negative if the query has failed.
  private static long count(Actor actor, String from) {
    long[] count = {-1};
    var _ =
        actor.alone(
            answer ->
                count[0] =
                    Long.parseLong(Objects.requireNonNull(answer.rows().getFirst().getFirst())),
            "SELECT count(*) FROM " + from);
    return count[0];
  }

  @Override
  public void judge() {
    bank.judge();
  }
}
