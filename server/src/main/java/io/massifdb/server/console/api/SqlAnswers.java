package io.massifdb.server.console.api;

import io.massifdb.backup.schedule.ScheduleHealth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The answers that come from SQL views. Every query has the name `massif_console` in it, by which
/// the list of statements leaves it out. SHOW SCHEDULES has no place for a name.
public final class SqlAnswers {
  /// The endings of the names of the views that cover a recent period.
  public static final List<String> PERIODS = List.of("5min", "1h", "24h");

  private static final String STATEMENTS =
      """
      SELECT queryid::text AS queryid, query, user_name AS "user", database_name AS database,
             calls, errors, retries, "rows", total_time AS total_ms, mean_time AS mean_ms,
             max_time AS max_ms, lock_time AS lock_ms, consensus_time AS consensus_ms,
             oracle_time AS oracle_ms, last_run, last_error, to_json(nodes) AS nodes, plan
      FROM massif_internal.:view AS massif_console
      WHERE strpos(query, 'massif_console') = 0 AND query <> 'SHOW SCHEDULES'
      ORDER BY total_time DESC LIMIT 200\
      """;

  private static final String FULL_TEXT =
      """
      SELECT query FROM massif_internal.massif_statement_texts AS massif_console
      WHERE queryid = ':id' LIMIT 1\
      """;

  private static final String SESSIONS =
      """
      SELECT * FROM (
        SELECT pid, pid >> 20 AS node, usename AS "user", datname AS database,
               application_name AS application, client_addr AS client, state,
               wait_event_type, wait_event, query, query_id::text AS queryid, backend_start AS started,
               xact_start AS transaction_started, query_start AS query_started,
               to_json(pg_blocking_pids(pid)) AS blocked_by
        FROM pg_stat_activity) AS massif_console
      ORDER BY state = 'idle', query_started, pid LIMIT 5000\
      """;

  private static final String WAITS =
      """
      SELECT * FROM massif_internal.massif_lock_waits AS massif_console
      ORDER BY waitstart LIMIT 5000\
      """;

  private static final String CONTENTION =
      """
      SELECT * FROM massif_internal.massif_contention AS massif_console
      ORDER BY occurred_at DESC LIMIT 200\
      """;

  private static final String JOBS =
      """
      SELECT * FROM massif_internal.massif_jobs AS massif_console
      ORDER BY finished IS NOT NULL, started DESC LIMIT 200\
      """;

  private static final String SUBSCRIPTIONS =
      """
      SELECT subid AS id, s.subname AS name, datname AS database, subenabled AS enabled,
             pid >> 20 AS node, extract(epoch FROM apply_lag) * 1000 AS lag_ms,
             last_error, last_error_code, last_error_time
      FROM pg_stat_subscription AS massif_console
        JOIN pg_subscription AS s ON s.oid = subid JOIN pg_database AS d ON d.oid = subdbid
      ORDER BY last_error_code IS NULL, datname, s.subname\
      """;

  private static final String TTLS =
      """
      SELECT *, lag_seconds * 1000 AS lag_ms FROM massif_internal.massif_row_ttl AS massif_console
      ORDER BY error IS NULL, coalesce(lag_seconds, 0) < 60, database_name, table_name LIMIT 200\
      """;

  private static final String NOW = "SELECT massif_cluster_time() AS massif_console";

  private static final String BACKUPS =
      """
      SELECT * FROM massif_internal.massif_jobs AS massif_console WHERE kind = 'BACKUP'
      ORDER BY finished IS NOT NULL, started DESC LIMIT 200\
      """;

  /// A slot's hold on history is named `slot NAME ID`, and lies at the slot's position.
  private static final String SLOTS =
      """
      SELECT slot_name AS name, "database", "temporary", active, active_pid AS pid,
             active_pid >> 20 AS node, wal_status = 'lost' AS lost, held_from, expires
      FROM pg_replication_slots AS massif_console LEFT JOIN (
        SELECT split_part(name, ' ', 2) AS slot, max(held_from) AS held_from, max(expires) AS expires
        FROM massif_internal.massif_history_holds
        WHERE name LIKE 'slot %' AND status = 'held' GROUP BY 1) AS holds ON slot = slot_name::text
      ORDER BY lost DESC, held_from, name\
      """;

  private static final String DATABASES =
      """
      SELECT d.datname AS name, pg_get_userbyid(d.datdba) AS owner,
             has_database_privilege(d.oid, 'CONNECT') AS may_connect,
             numbackends - (d.datname = current_database())::int AS connections,
             xact_commit AS commits, xact_rollback AS rollbacks
      FROM pg_database AS d LEFT JOIN pg_stat_database AS massif_console ON datid = d.oid
      WHERE NOT d.datistemplate ORDER BY d.datname\
      """;

  private static final String TABLES =
      """
      SELECT current_database() AS database_name, schemaname AS schema_name,
             relname AS table_name, relid AS table_id, seq_scan, idx_scan,
             seq_tup_read + coalesce(idx_tup_fetch, 0) AS rows_read,
             n_tup_ins + n_tup_upd + n_tup_del AS rows_written
      FROM pg_stat_user_tables AS massif_console
      ORDER BY 2, 3\
      """;

  private static final String VIEWS =
      """
      SELECT nspname AS schema_name, relname AS view_name, c.oid AS view_id,
             pg_get_userbyid(relowner) AS owner
      FROM pg_class AS c JOIN pg_namespace AS massif_console ON massif_console.oid = relnamespace
      WHERE relkind = 'v' AND nspname NOT IN ('pg_catalog', 'information_schema', 'massif_internal')
      ORDER BY 1, 2\
      """;

  private final ViewerSession session;

  /// Tables and how they are used; [TableSizes] adds their sizes.
  public record Tables(List<Map<String, @Nullable Object>> tables, List<String> notices) {
    public static Tables together(List<Tables> parts) {
      return new Tables(
          parts.stream().flatMap(part -> part.tables().stream()).toList(),
          parts.stream().flatMap(part -> part.notices().stream()).distinct().toList());
    }
  }

  public SqlAnswers(ViewerSession session) {
    this.session = session;
  }

  /// @param period one of [#PERIODS], or null for all runs since the last reset
  public Object statements(@Nullable String period) {
    String view = period == null ? "massif_statements" : "massif_statements_" + period;
    return answer("statements", session.query(STATEMENTS.replace(":view", view)));
  }

  /// @param query null if the statement is not shortened, is not kept, or is hidden from the role
  public record FullText(@Nullable Object query, List<String> notices) {}

  public FullText fullText(long queryId) {
    var rows = session.query(FULL_TEXT.replace(":id", Long.toString(queryId)));
    return new FullText(rows.isEmpty() ? null : rows.getFirst().get("query"), session.notices());
  }

  public Object views() {
    return answer("views", NaturalOrder.sorted(session.query(VIEWS), "schema_name", "view_name"));
  }

  /// Empty if the session's database has no such table or view.
  public Optional<TableDefinition> definition(long tableId) {
    return new DefinitionQueries(session, tableId).read();
  }

  public Object sessions() {
    var sessions = session.query(SESSIONS);
    var waits = session.query(WAITS);
    return Map.of(
        "time",
        System.currentTimeMillis(),
        "sessions",
        sessions,
        "waits",
        waits,
        "notices",
        session.notices());
  }

  public Object contention() {
    return answer("events", session.query(CONTENTION));
  }

  public Object jobs() {
    var jobs = session.query(JOBS);
    var subscriptions = session.query(SUBSCRIPTIONS);
    var ttls = session.query(TTLS);
    return Map.of(
        "jobs", jobs, "subscriptions", subscriptions, "ttls", ttls, "notices", session.notices());
  }

  /// @param schedules null for a role that may not see them
  public record Backups(
      long time,
      List<Map<String, @Nullable Object>> backups,
      @Nullable List<Map<String, @Nullable Object>> schedules,
      List<String> notices) {}

  /// @param superuser whether SHOW SCHEDULES would be allowed; each refusal would be audited
  public Backups backups(boolean superuser) {
    var backups = session.query(BACKUPS);
    var schedules = superuser ? session.query("SHOW SCHEDULES") : null;
    long now = now();
    if (schedules != null) {
      for (var row : schedules) {
        ScheduleHealth health =
            ScheduleHealth.of((Long) row.get("next_run"), (String) row.get("last_status"), now);
        row.put("health", health.name().toLowerCase(Locale.ROOT));
      }
    }
    return new Backups(now, backups, schedules, session.notices());
  }

  public Object slots() {
    var slots = session.query(SLOTS);
    return Map.of("time", now(), "slots", slots, "notices", session.notices());
  }

  private long now() {
    return (Long) Objects.requireNonNull(session.query(NOW).getFirst().get("massif_console"));
  }

  public Object databases() {
    return answer("databases", NaturalOrder.sorted(session.query(DATABASES), "name"));
  }

  /// Lists the tables of the session's database.
  public Tables tables() {
    return new Tables(
        NaturalOrder.sorted(session.query(TABLES), "schema_name", "table_name"), session.notices());
  }

  public Object cancel(int processId) {
    return signal("pg_cancel_backend", processId);
  }

  public Object terminate(int processId) {
    return signal("pg_terminate_backend", processId);
  }

  private Object signal(String function, int processId) {
    var rows = session.query("SELECT " + function + "(" + processId + ") AS massif_console");
    boolean done = Boolean.TRUE.equals(rows.getFirst().get("massif_console"));
    return Map.of("done", done, "notices", session.notices());
  }

  private Object answer(String name, List<Map<String, @Nullable Object>> rows) {
    return Map.of(name, rows, "notices", session.notices());
  }
}
