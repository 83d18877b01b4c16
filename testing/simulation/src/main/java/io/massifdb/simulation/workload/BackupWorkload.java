package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Another workload, while its first client also makes full and incremental backups, pauses and
/// cancels them, and restores moments that it has noted into other databases. That workload judges
/// each restored copy.
final class BackupWorkload implements Workload {
  private static final String URI = "'sim://backups'";
  private static final int LAST_RESTORES = 2;

  private final Restorable subject;
  private final int fileBytes;
  private final List<Moment> moments = new ArrayList<>();
  private @Nullable Started started;
  private int copies;
  private boolean needsFull;
  private boolean finishing;
  private boolean lastBackedUp;
  private int lastRestored;

  private record Moment(long millis, Restorable.Copy copy) {}

  /// The job that the operator waits for; a restore has a moment and a database.
  private record Started(String job, @Nullable Moment moment, String database) {}

  BackupWorkload(Restorable subject, SeededRandom random) {
    this.subject = subject;
    this.fileBytes = 64 << random.nextInt(8);
  }

  @Override
  public List<String> setup() {
    List<String> statements = new ArrayList<>(subject.setup());
    statements.add("SET CLUSTER SETTING backup.file_size = '" + fileBytes + "'");
    statements.add("BACKUP DATABASE massif INTO " + URI);
    return statements;
  }

  @Override
  public void prepare(Actor actor) {
    subject.prepare(actor);
  }

  @Override
  public String split(SeededRandom random) {
    return subject.split(random);
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (actor.number() != 1 || random.chance(0.2)) {
      subject.act(actor);
    } else if (random.chance(0.3)) {
      note(actor);
    } else if (started != null) {
      if (random.chance(0.05)) {
        actor.attempt((random.chance(0.7) ? "PAUSE" : "CANCEL") + " JOB " + started.job());
      } else {
        var _ = look(actor);
      }
    } else if (random.chance(0.6)) {
      backUp(actor, random.chance(0.85));
    } else {
      restore(actor);
    }
  }

  private void note(Actor actor) {
    LongFunction<Restorable.Copy> expected = subject.expectCopy();
    var _ =
        actor.alone(
            answer -> {
              long millis = Long.parseLong(first(answer));
              moments.add(new Moment(millis, expected.apply(millis)));
            },
            "SELECT (extract(epoch FROM massif_cluster_time()) * 1000)::bigint");
  }

  /// If the answer is lost, the job may run unwatched beside the next one.
  private void backUp(Actor actor, boolean incremental) {
    var _ =
        actor.alone(
            answer -> started = new Started(first(answer), null, ""),
            "BACKUP DATABASE massif INTO %s%s WITH detached"
                .formatted(incremental ? "LATEST IN " : "", URI));
  }

  private record Choice(String chain, Moment moment) {}

  private void restore(Actor actor) {
    List<Choice> choices = new ArrayList<>();
    var _ =
        actor.alone(
            answer -> {
              for (List<@Nullable String> row : answer.rows()) {
                moments.stream()
                    .filter(it ->
                        millis(row.get(2)) <= it.millis() && it.millis() <= millis(row.get(3)))
                    .forEach(it -> choices.add(new Choice(String.valueOf(row.getFirst()), it)));
              }
            },
            "SHOW BACKUPS IN " + URI);
    if (choices.isEmpty()) {
      return;
    }
    Choice choice = choices.get(actor.random().nextInt(choices.size()));
    String database = "copy" + ++copies;
    var _ =
        actor.alone(
            answer -> started = new Started(first(answer), choice.moment(), database),
            "RESTORE DATABASE massif FROM '%s' IN %s AS OF SYSTEM TIME %d WITH new_db_name = '%s', detached"
                .formatted(choice.chain(), URI, choice.moment().millis() * 1_000_000, database));
  }

  /// Follows the started job; true when it has succeeded, and its result is judged.
  private boolean look(Actor actor) {
    Started job = Objects.requireNonNull(started);
    List<@Nullable String> row = new ArrayList<>();
    var _ =
        actor.alone(
            answer -> row.addAll(answer.rows().getFirst()),
            "SELECT status, error FROM massif_internal.massif_jobs WHERE job_id = " + job.job());
    switch (row.isEmpty() ? "" : String.valueOf(row.getFirst())) {
      case "paused" -> actor.attempt("RESUME JOB " + job.job());
      case "canceled" -> started = null;
      case "failed" -> {
        // With versions that are kept for a second, they can go before a job holds them.
        if (!String.valueOf(row.getLast()).contains("no longer kept")) {
          throw new InvariantViolation("job " + job.job() + " failed: " + row.getLast());
        }
        started = null;
        needsFull = true;
      }
      case "succeeded" -> {
        if (job.moment() == null || judge(actor.in(job.database()), job.moment())) {
          started = null;
          return true;
        }
      }
      default -> {}
    }
    return false;
  }

  /// False when the copy could not be read.
  private static boolean judge(Actor reader, Moment moment) {
    boolean wasRead = moment.copy().check(reader);
    reader.reconnect();
    return wasRead;
  }

  /// Each call takes one step: the open job, a last backup, and restores from it.
  @Override
  public boolean finish(Actor actor) {
    if (started != null) {
      boolean restoring = started.moment() != null;
      if (look(actor) && finishing) {
        lastBackedUp = !needsFull;
        lastRestored += restoring ? 1 : 0;
        needsFull = false;
      }
    } else if (!lastBackedUp) {
      finishing = true;
      note(actor);
      backUp(actor, !needsFull);
    } else if (lastRestored < LAST_RESTORES) {
      restore(actor);
    } else {
      return subject.finish(actor);
    }
    return false;
  }

  @Override
  public void judge() {
    subject.judge();
  }

  private static String first(Connection.Answer answer) {
    return Objects.requireNonNull(answer.rows().getFirst().getFirst());
  }

  private static long millis(@Nullable String time) {
    return Instant.parse(String.valueOf(time).replace(' ', 'T').replace("+00", "Z")).toEpochMilli();
  }
}
