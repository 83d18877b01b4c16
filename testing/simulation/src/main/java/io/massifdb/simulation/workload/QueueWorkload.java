package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Jobs are added, and taken by workers who skip what others hold. None is taken twice, none is
/// lost. At SERIALIZABLE some workers also start their job if few others run, and never too many.
final class QueueWorkload implements Workload {
  /// By the primary key, by an index, by sorting.
  private static final List<String> ORDERS = List.of("id", "due", "due + id");

  private static final int RUNNING_MAX = 2;

  private final Isolation isolation;
  private final Set<Long> added = new TreeSet<>();
  private final Set<Long> taken = new TreeSet<>();
  private final Set<Long> perhapsTaken = new TreeSet<>();
  private long lastJob;

  QueueWorkload(Isolation isolation) {
    this.isolation = isolation;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS jobs (id BIGINT PRIMARY KEY, due INT NOT NULL, done BOOL NOT"
            + " NULL)",
        "CREATE INDEX IF NOT EXISTS jobs_due ON jobs (done, due)",
        "CREATE TABLE IF NOT EXISTS runs (job BIGINT PRIMARY KEY, running BOOL NOT NULL)");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE jobs SPLIT AT VALUES (" + (lastJob - random.nextInt(5)) + ")";
  }

  @Override
  public void act(Actor actor) {
    boolean schedules = isolation == Isolation.SERIALIZABLE && actor.random().chance(0.4);
    if (schedules && actor.random().chance(0.3)) {
      var _ = actor.alone(_ -> {}, "UPDATE runs SET running = false WHERE running");
      return;
    }
    if (actor.random().chance(0.6)) {
      long job = ++lastJob;
      var _ =
          actor.alone(
              _ -> added.add(job),
              "INSERT INTO jobs VALUES ($1, $2, false)",
              job,
              actor.random().nextInt(50));
      return;
    }
    List<Long> mine = new ArrayList<>();
    switch (actor.transact(
        isolation.begin(),
        () -> {
          mine.addAll(take(actor));
          if (schedules && !mine.isEmpty()) {
            startIfFewRun(actor, mine.getFirst());
          }
          return true;
        })) {
      case COMMITTED -> mine.forEach(this::took);
      case UNKNOWN -> perhapsTaken.addAll(mine);
      case ABORTED -> {}
    }
  }

  private static List<Long> take(Actor actor) {
    String next =
        "SELECT id FROM jobs WHERE NOT done ORDER BY "
            + ORDERS.get(actor.random().nextInt(ORDERS.size()))
            + " LIMIT 2 FOR UPDATE SKIP LOCKED";
    if (actor.random().chance(0.5)) {
      return actor.column("UPDATE jobs SET done = true WHERE id IN (" + next + ") RETURNING id");
    }
    List<Long> jobs = actor.column(next);
    jobs.forEach(
        job -> actor.expectTag("UPDATE 1", "UPDATE jobs SET done = true WHERE id = $1", job));
    return jobs;
  }

  private static void startIfFewRun(Actor actor, long job) {
    List<Long> running = actor.column("SELECT job FROM runs WHERE running");
    if (running.size() > RUNNING_MAX) {
      throw new InvariantViolation("too many jobs run at once: " + running);
    }
    if (running.size() < RUNNING_MAX) {
      // If another worker has taken the job too, that shows at the commit.
      var _ = actor.query("INSERT INTO runs VALUES ($1, true) ON CONFLICT DO NOTHING", job);
    }
  }

  private void took(long job) {
    if (!taken.add(job)) {
      throw new InvariantViolation("job " + job + " was taken twice");
    }
  }

  @Override
  public boolean finish(Actor actor) {
    Set<Long> open = new TreeSet<>();
    if (actor.transact(
            "BEGIN",
            () -> {
              open.addAll(actor.column("SELECT id FROM jobs WHERE NOT done"));
              return true;
            })
        != ClientOutcome.COMMITTED) {
      return false;
    }
    open.forEach(this::took);
    added.removeAll(taken);
    added.removeAll(perhapsTaken);
    return true;
  }

  @Override
  public void judge() {
    if (!added.isEmpty()) {
      throw new InvariantViolation("jobs are lost: " + added);
    }
  }
}
