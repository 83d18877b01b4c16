package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Lets some rows of a table expire. MassifDB runs one job of a TTL, and in PostgreSQL the table's
/// owner deletes the same rows one by one, passing over those that fail. The TTL then stays on the
/// table, paused, for the migrations, dumps and restores that follow.
final class CrossTtl {
  /// Begins the step, which a printed script has as a comment.
  static final String STEP = "-- The rows expire of ";

  /// Makes the cluster start a job soon after it is due, for the time of a campaign.
  static final String HURRY = "SET CLUSTER SETTING backup.schedule_interval = '50ms'";

  static final String RELAX = "RESET CLUSTER SETTING backup.schedule_interval";

  private static final String WHERE = " where ";
  private static final int STEPS_PER_EXPIRY = 60;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(25);

  /// Every role may create objects in the case's schema, so the job's search path leaves it out.
  private static final String ROUTINES =
      """
      SELECT oid::regprocedure::text FROM pg_proc p
      WHERE pronamespace = 'public'::regnamespace AND prokind = 'f' AND proconfig IS NULL
        AND prolang IN (SELECT oid FROM pg_language WHERE lanname IN ('sql', 'plpgsql'))
        AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = p.oid AND deptype = 'e')
      ORDER BY 1\
      """;

  /// A job refuses a routine that another role owns, so a superuser takes them over for the step.
  private static final String OWNERS =
      """
      SELECT format('%s OWNER TO %s', oid::regprocedure, proowner::regrole) FROM pg_proc
      WHERE prokind = 'f' AND NOT prosecdef
        AND proowner IN (SELECT oid FROM pg_roles WHERE NOT rolsuper)
      ORDER BY 1\
      """;

  private final CrossServers servers;
  private final Consumer<String> printLine;

  CrossTtl(CrossServers servers, Consumer<String> printLine) {
    this.servers = servers;
    this.printLine = printLine;
  }

  /// Adds a step at times.
  ///
  /// @param choices of its own, so that the rest of a case is the same without these steps
  static void maybeAdd(CrossDraft draft, Choices choices) {
    if (choices.below(STEPS_PER_EXPIRY) == 0) {
      String condition =
          choices.any(
              "id % 2 = 0", "k <= 2", "flag", "n > 6", "u IS NOT NULL", "lower(s) <> 'b'", "true");
      draft.add(STEP + choices.of(draft.tables).name + WHERE + condition);
    }
  }

  /// Returns whether it has run a job. The caller compares the rows.
  boolean play(String step) throws CrossDifference {
    String table = "public." + step.substring(STEP.length(), step.indexOf(WHERE));
    String condition = step.substring(step.indexOf(WHERE) + WHERE.length());
    // New sessions lack the case's settings and temporary tables, as the job's session does.
    try (Server postgres = servers.postgres().connect(CrossServers.DATABASE);
        Server massif = servers.massif().connect(CrossServers.DATABASE)) {
      // The job needs to read only the key, but PostgreSQL's side reads `ctid`.
      List<String> owner =
          require(
              postgres,
              "SELECT relowner::regrole::text FROM pg_class WHERE oid = to_regclass('%s')"
                      .formatted(table)
                  + " AND has_table_privilege(relowner, oid, 'SELECT')");
      if (owner.isEmpty()) {
        return false;
      }
      printLine.accept(step);
      List<String> routines = require(postgres, ROUTINES);
      alter(routines, "SET search_path = public", postgres, massif);
      List<String> owners = require(postgres, OWNERS);
      List<String> taken = owners.stream().map(it -> it.replaceFirst("\\w+$", "")).toList();
      alter(taken, "CURRENT_USER", postgres, massif);
      delete(postgres, table, condition, owner.getFirst());
      expire(massif, table, condition);
      alter(owners, "", postgres, massif);
      alter(routines, "RESET search_path", postgres, massif);
      return true;
    }
  }

  private static void alter(List<String> routines, String action, Server... sides)
      throws CrossDifference {
    for (String routine : routines) {
      for (Server side : sides) {
        require(side, "ALTER FUNCTION " + routine + " " + action);
      }
    }
  }

  private void delete(Server postgres, String table, String condition, String owner)
      throws CrossDifference {
    List<String> deletes =
        require(
            postgres,
            "SELECT format('DELETE FROM %s WHERE tableoid = %%s AND ctid = %%L', tableoid, ctid) FROM %s WHERE %s"
                .formatted(table, table, condition));
    require(postgres, "SET SESSION AUTHORIZATION " + owner);
    for (String delete : deletes) {
      if (postgres.run(delete) instanceof Outcome.Failure failure) {
        printLine.accept(
            "-- PostgreSQL keeps a row: " + failure.text().lines().findFirst().orElseThrow());
      }
    }
    require(postgres, "RESET SESSION AUTHORIZATION");
  }

  /// A second job would fire the triggers of the rows that stay again. So the schedule has a period
  /// that reaches from 1970 to a moment just ahead.
  private void expire(Server massif, String table, String condition) throws CrossDifference {
    String status =
        " FROM massif_internal.massif_row_ttl WHERE table_id = '%s'::regclass".formatted(table);
    List<String> last = require(massif, "SELECT coalesce(max(last_job_id), 0)" + status);
    String ended =
        "SELECT concat_ws(' ', last_status, error)"
            + status
            + " AND last_job_id > "
            + last.getFirst();
    String missed =
        "SELECT 1"
            + status
            + " AND job_id IS NULL AND next_run > now() + interval '1 year'"
            + " AND coalesce(last_job_id, 0) = "
            + last.getFirst();
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    schedule(massif, table, condition);
    while (require(massif, ended).isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new CrossDifference("TTL job lags", massif.run("SELECT *" + status).text());
      }
      // The cluster has first seen the schedule after its moment.
      if (!require(massif, missed).isEmpty()) {
        schedule(massif, table, condition);
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    String result = require(massif, ended).getFirst();
    printLine.accept("-- MassifDB's job has " + result.lines().findFirst().orElseThrow());
    require(massif, "ALTER TABLE " + table + " SET (ttl_pause = true)");
    if (result.contains("internal error")) {
      throw new CrossDifference("TTL job fails", result);
    }
  }

  private static void schedule(Server massif, String table, String condition)
      throws CrossDifference {
    String seconds =
        require(massif, "SELECT ceil(extract(epoch FROM massif_cluster_time()) + 0.2)::int8")
            .getFirst();
    require(
        massif,
        """
        ALTER TABLE %s SET (ttl_pause = false, ttl_job_cron = '@every %ss', ttl_delete_batch_size = 3,
          ttl_expiration_expression = $$CASE WHEN %s THEN timestamptz '2000-01-01 00:00+00' END$$)\
        """
            .formatted(table, seconds, condition));
  }
}
