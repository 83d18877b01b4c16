package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// The statistics views add up what was done through different nodes.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StatisticsViewsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private static Connection one;

  /// Speaks the simple protocol.
  private static Connection two;

  @BeforeAll
  static void connect() throws SQLException {
    one = CLUSTER.connect(0);
    two = CLUSTER.connect(1, "massif", "massif?preferQueryMode=simple");
    run(one, "CREATE EXTENSION IF NOT EXISTS pg_stat_statements");
  }

  @AfterAll
  static void disconnect() throws SQLException {
    one.close();
    two.close();
  }

  private static List<String> statements(String columns, String pattern) throws SQLException {
    return rows(
        one, "SELECT %s FROM pg_stat_statements WHERE query LIKE '%s'".formatted(columns, pattern));
  }

  private static List<String> ours(String columns, String pattern) throws SQLException {
    return rows(
        one,
        "SELECT %s FROM massif_internal.massif_statements WHERE query LIKE '%s'"
            .formatted(columns, pattern));
  }

  private static String table(String name, String columns) throws SQLException {
    return rows(
            two, "SELECT %s FROM pg_stat_user_tables WHERE relname = '%s'".formatted(columns, name))
        .getFirst();
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  @Test
  void aStatementIsOneRowHoweverAndWhereverItIsSent() throws SQLException {
    run(one, "CREATE TABLE s (id int PRIMARY KEY)", "INSERT INTO s VALUES (1), (2), (3)");
    for (int id = 1; id <= 4; id++) {
      run(two, "SELECT id FROM s WHERE id = " + id);
    }
    run(two, "PREPARE p AS SELECT id FROM s WHERE id = $1", "EXECUTE p(1)");
    try (PreparedStatement read = one.prepareStatement("SELECT id FROM s WHERE id = ?")) {
      read.setInt(1, 2);
      read.execute();
    }
    String text = "SELECT id FROM s WHERE id = $1";
    assertThat(
            statements(
                "calls, rows, plans > 0, min_exec_time > 0, mean_exec_time BETWEEN min_exec_time"
                    + " AND max_exec_time, shared_blks_hit",
                text))
        .containsExactly("6|5|t|t|t|null");
    assertThat(ours("nodes, plan -> 0 -> 'Plan' ->> 'Description'", text))
        .containsExactly("{1,2}|Point Get using s_pkey on s");
    assertThat(rows(one, "SELECT count(*) > 0, count(query) FROM pg_stat_statements(false)"))
        .containsExactly("t|0");

    run(
        one,
        "SELECT pg_stat_statements_reset(queryid => queryid) FROM pg_stat_statements WHERE query ="
            + " '"
            + text
            + "'");
    assertThat(statements("calls", text)).isEmpty();
    assertThat(statements("rows", "INSERT INTO s %")).containsExactly("3");
    run(two, "SELECT pg_stat_statements_reset()");
    assertThat(statements("rows", "INSERT INTO s %")).isEmpty();
  }

  @Test
  void recentViewsAddUpTheNodesAndFollowAReset() throws SQLException {
    run(one, "CREATE TABLE lately (id int PRIMARY KEY)", "INSERT INTO lately VALUES (1)");
    run(two, "INSERT INTO lately VALUES (2)");
    assertFails(two, "INSERT INTO lately VALUES (2)", "23505");
    for (String period : List.of("5min", "1h", "24h")) {
      assertThat(
              rows(
                  two,
                  "SELECT calls, errors, last_error, rows, nodes, max_time BETWEEN mean_time AND total_time, plan IS NOT NULL FROM massif_internal.massif_statements_%s WHERE query LIKE 'INSERT INTO lately %%'"
                      .formatted(period)))
          .containsExactly("2|1|23505|2|{1,2}|t|t");
    }
    run(one, "SELECT pg_stat_statements_reset()");
    assertThat(
            rows(
                two,
                "SELECT calls FROM massif_internal.massif_statements_1h WHERE query LIKE"
                    + " 'INSERT%'"))
        .isEmpty();
  }

  @Test
  void longStatementsKeepTheirEndsAndTheirFullText() throws SQLException {
    run(one, "CREATE TABLE wide (a_long_name int, id int)", "CREATE ROLE outsider LOGIN");
    String start = "SELECT " + "w.a_long_name, ".repeat(400) + "w.id FROM wide w WHERE ";
    String pid = rows(two, "SELECT pg_backend_pid()").getFirst();
    run(two, start + "id > 1", start + "id < 1");

    assertThat(rows(one, "SELECT query FROM pg_stat_activity WHERE pid = " + pid))
        .singleElement()
        .asString()
        .hasSizeLessThanOrEqualTo(1024)
        .endsWith(" ... w.id FROM wide w WHERE id < 1");
    assertThat(statements("right(query, 7)", "SELECT w.% ... w.id FROM wide w %"))
        .containsExactlyInAnyOrder("id > $1", "id < $1");
    String texts =
        "SELECT query FROM massif_internal.massif_statement_texts WHERE query LIKE '%wide%'";
    assertThat(rows(one, texts)).containsExactlyInAnyOrder(start + "id > $1", start + "id < $1");
    try (Connection outsider = CLUSTER.connect(0, "outsider", "massif")) {
      assertThat(rows(outsider, texts)).isEmpty();
      assertThat(
              rows(
                  outsider,
                  "SELECT DISTINCT query FROM massif_internal.massif_statements_5min WHERE"
                      + " user_name = 'massif'"))
          .containsExactly("<insufficient privilege>");
    }
  }

  @Test
  void batchesPortalsAndCopyCountTheirCallsAndRows() throws Exception {
    run(one, "CREATE TABLE b (id int PRIMARY KEY)");
    try (PreparedStatement insert = one.prepareStatement("INSERT INTO b VALUES (?)")) {
      for (int id = 0; id < 10; id++) {
        insert.setInt(1, id);
        insert.addBatch();
      }
      insert.executeBatch();
    }
    one.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY b FROM STDIN", new StringReader("10\n11\n"));
    one.setAutoCommit(false);
    try (PreparedStatement read = one.prepareStatement("SELECT * FROM b")) {
      read.setFetchSize(5);
      try (ResultSet result = read.executeQuery()) {
        while (result.next()) {
          assertThat(result.getInt(1)).isLessThan(12);
        }
      }
    }
    one.setAutoCommit(true);
    assertThat(ours("calls, rows, consensus_time > 0", "INSERT INTO b %"))
        .containsExactly("10|10|t");
    assertThat(statements("calls, rows", "COPY b %")).containsExactly("1|2");
    assertThat(statements("calls, rows", "SELECT * FROM b")).containsExactly("1|12");
    assertThat(table("b", "n_tup_ins, seq_scan, seq_tup_read")).isEqualTo("12|1|12");
  }

  @Test
  void aFailedRunShowsItsErrorAndWhatItWaitedFor() throws SQLException {
    run(one, "CREATE TABLE w (id int PRIMARY KEY, n int)", "INSERT INTO w VALUES (1, 0)");
    run(one, "BEGIN", "SELECT * FROM w FOR UPDATE");
    run(two, "SET lock_timeout = 100");
    assertFails(two, "UPDATE w SET n = 1 WHERE id = 1", "55P03");
    run(two, "RESET lock_timeout");
    run(one, "ROLLBACK");
    assertThat(ours("calls, errors, last_error, lock_time BETWEEN 50 AND total_time", "UPDATE w %"))
        .containsExactly("0|1|55P03|t");
    assertThat(statements("calls", "UPDATE w %")).isEmpty();
  }

  @Test
  void textsAndValuesAreShownOnlyToThoseWhoMaySeeThem() throws SQLException {
    run(
        one,
        "CREATE ROLE clerk LOGIN PASSWORD 'hunter2'",
        "CREATE TABLE pay (id int, amount int)",
        "INSERT INTO pay VALUES (1, 2)",
        "GRANT SELECT (id) ON pay TO clerk",
        "ANALYZE pay");
    assertFails(two, "ALTER ROLE clerk PASSWORD hunter2", "42601");
    assertThat(ours("query", "%hunter%")).isEmpty();
    try (Connection clerk = CLUSTER.connect(1, "clerk", "massif")) {
      run(clerk, "SELECT id FROM pay");
      assertThat(
              rows(
                  clerk,
                  "SELECT DISTINCT query, queryid, plan::text FROM"
                      + " massif_internal.massif_statements WHERE user_name = 'massif'"))
          .containsExactly("<insufficient privilege>|null|null");
      assertThat(
              rows(
                  clerk, "SELECT userid::regrole FROM pg_stat_statements WHERE query LIKE '%pay%'"))
          .containsExactly("clerk");
      assertThat(rows(clerk, "SELECT tablename, attname FROM pg_stats")).containsExactly("pay|id");
      assertFails(clerk, "SELECT pg_stat_statements_reset()", "42501");
      assertFails(clerk, "SELECT pg_stat_reset()", "42501");
      assertFails(clerk, "SELECT pg_stat_reset_single_table_counters('pay'::regclass)", "42501");
    }
  }

  @Test
  void predefinedRolesGiveTheirRights() throws SQLException {
    assertThat(rows(two, "SELECT oid, rolname FROM pg_roles WHERE oid BETWEEN 3000 AND 5000"))
        .containsExactly(
            "3373|pg_monitor",
            "3374|pg_read_all_settings",
            "3375|pg_read_all_stats",
            "3377|pg_stat_scan_tables",
            "4200|pg_signal_backend");
    run(
        one,
        "CREATE ROLE exporter LOGIN",
        "CREATE ROLE worker LOGIN",
        "CREATE DATABASE closed",
        "REVOKE CONNECT ON DATABASE closed FROM PUBLIC");
    try (Connection exporter = CLUSTER.connect(1, "exporter", "massif");
        Connection worker = CLUSTER.connect(0, "worker", "massif")) {
      run(worker, "SELECT 7 AS work");
      String seen =
          "SELECT a.query, s.query FROM pg_stat_activity a LEFT JOIN pg_stat_statements s ON"
              + " queryid = query_id WHERE usename = 'worker'";
      String cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE usename = ";
      assertThat(rows(exporter, seen)).containsExactly("<insufficient privilege>|null");
      assertFails(exporter, "SELECT pg_database_size('closed')", "42501");

      run(two, "GRANT pg_monitor TO exporter");
      assertThat(rows(exporter, seen)).containsExactly("SELECT 7 AS work|SELECT $1 AS work");
      assertThat(
              rows(
                  exporter,
                  "SELECT pg_database_size('closed'), pg_has_role('pg_read_all_settings',"
                      + " 'usage')"))
          .containsExactly("0|t");
      assertFails(exporter, "SELECT pg_stat_reset()", "42501");
      assertFails(exporter, cancel + "'worker'", "42501");

      run(two, "REVOKE pg_monitor FROM exporter", "GRANT pg_signal_backend TO exporter");
      assertThat(rows(exporter, seen)).containsExactly("<insufficient privilege>|null");
      assertThat(rows(exporter, cancel + "'worker'")).containsExactly("t");
      assertFails(exporter, cancel + "'massif'", "42501");
    }
    assertThat(rows(two, "SELECT count(*) FROM pg_auth_members WHERE member = 3373"))
        .containsExactly("3");
    assertFails(one, "DROP ROLE pg_monitor", "2BP01");
    assertFails(one, "ALTER ROLE pg_monitor LOGIN", "42939");
    assertFails(one, "ALTER ROLE pg_monitor RENAME TO watcher", "42939");
    assertFails(one, "ALTER ROLE pg_monitor SET work_mem = '8MB'", "42939");
  }

  @Test
  void theQueryIdOfASessionIsThatOfItsStatement() throws SQLException {
    String sql =
        "SELECT s.query FROM pg_stat_activity JOIN pg_stat_statements s ON queryid = query_id WHERE"
            + " pid = "
            + rows(two, "SELECT pg_backend_pid()").getFirst();
    run(two, "SELECT '" + "x".repeat(2000) + "' AS long_text");
    assertThat(rows(one, sql)).containsExactly("SELECT $1 AS long_text");
    run(two, "PREPARE q AS SELECT $1::int AS prepared", "EXECUTE q(1)");
    assertThat(rows(one, sql)).containsExactly("SELECT $1::int AS prepared");
  }

  @Test
  void whatMassifDbLacksIsNullOrEmptyForMonitoringTools() throws SQLException {
    assertThat(
            rows(
                one,
                "SELECT buffers_alloc, archived_count, wal_bytes, pg_current_wal_lsn() > '0/0',"
                    + " pg_last_xact_replay_timestamp() FROM pg_stat_bgwriter, pg_stat_archiver,"
                    + " pg_stat_wal"))
        .containsExactly("null|null|null|t|null");
    assertThat(
            rows(one, "SELECT confl_lock FROM pg_stat_database_conflicts WHERE datname = 'massif'"))
        .containsExactly("null");
    assertThat(rows(one, "SELECT encrypted FROM pg_stat_gssapi WHERE pid = pg_backend_pid()"))
        .containsExactly("f");
    for (String empty :
        List.of(
            "SELECT coalesce(confirmed_flush_lsn, '0/0') - '0/0' FROM pg_replication_slots",
            "SELECT sent_lsn - replay_lsn FROM pg_stat_replication",
            "SELECT size FROM pg_ls_waldir()",
            "SELECT param20 FROM pg_stat_get_progress_info('VACUUM')",
            "TABLE pg_stat_wal_receiver")) {
      assertThat(rows(one, empty)).as(empty).isEmpty();
    }
    assertThat(rows(one, "SELECT pg_wal_lsn_diff('1/a', pg_lsn('0/2')), pg_lsn('0a/ffffffff')"))
        .containsExactly("4294967304|A/FFFFFFFF");
    assertFails(one, "SELECT '1/a'::text - '0/2'", "42883");
    assertFails(one, "SELECT FROM pg_index WHERE indkey = '{1}'", "22P02");
  }

  @Test
  void aSystemViewComesBeforeAUsersTable() throws SQLException {
    try (Connection user = CLUSTER.connect(0)) {
      String read = "SELECT * FROM pg_stat_wal";
      run(
          user,
          "CREATE SCHEMA own",
          "SET search_path = own",
          read,
          "CREATE VIEW theirs AS SELECT wal_bytes FROM pg_stat_wal",
          "CREATE TABLE pg_stat_wal (ranges int)",
          "INSERT INTO own.pg_stat_wal VALUES (1)",
          "UPDATE own.pg_stat_wal SET ranges = ranges + 1",
          "ANALYZE own.pg_stat_wal",
          "CREATE VIEW mine AS TABLE own.pg_stat_wal");
      assertThat(rows(user, "SELECT wal_bytes FROM pg_stat_wal")).containsExactly("null");
      assertThat(rows(user, "SELECT * FROM mine, theirs")).containsExactly("2|null");
      assertThat(
              rows(
                  user,
                  "SELECT reltuples, pg_table_is_visible(oid), 'pg_catalog.pg_stat_wal'::regclass"
                      + " FROM pg_class WHERE oid = 'own.pg_stat_wal'::regclass"))
          .containsExactly("1|f|pg_stat_wal");
      run(user, "DROP SCHEMA own CASCADE");
    }
  }

  @Test
  void truncateRemovesTheAnalysisWhenItCommits() throws SQLException {
    String tuples = "SELECT reltuples FROM pg_class WHERE relname = 'emptied'";
    run(
        one,
        "CREATE TABLE emptied (id int)",
        "INSERT INTO emptied VALUES (1), (2)",
        "ANALYZE emptied");
    run(one, "BEGIN", "SAVEPOINT s", "TRUNCATE emptied", "ROLLBACK TO s", "COMMIT");
    assertThat(rows(two, tuples)).containsExactly("2");
    run(one, "TRUNCATE emptied");
    assertThat(rows(one, tuples)).containsExactly("-1");
    assertThat(rows(two, tuples)).containsExactly("-1");
  }

  @Test
  void droppingABuiltInExtensionOnlyTakesItOffTheList() throws SQLException {
    run(one, "DROP EXTENSION pg_stat_statements");
    assertThat(rows(one, "SELECT extname FROM pg_extension")).doesNotContain("pg_stat_statements");
    assertThat(rows(one, "SELECT count(*) >= 0 FROM pg_stat_statements")).containsExactly("t");
    try (Statement statement = one.createStatement()) {
      statement.execute("DROP EXTENSION pg_stat_statements");
      assertThat(statement.getWarnings().getMessage())
          .isEqualTo("DROP EXTENSION \"pg_stat_statements\" has no effect");
    }
    assertFails(one, "DROP EXTENSION pgcrypto, hstore", "42704");
    assertFails(one, "DROP EXTENSION massif", "2BP01");
  }

  @Test
  void tablesAndIndexesCountScansAndRows() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY, k int, v int)",
        "CREATE INDEX t_k ON t (k)",
        "INSERT INTO t SELECT g, g, 0 FROM generate_series(1, 400) g");
    run(
        two,
        "SELECT * FROM t WHERE v = 1",
        "SELECT v FROM t WHERE k = 7",
        "SELECT k FROM t WHERE k = 8");
    run(
        one,
        "SELECT * FROM t WHERE id IN (1, 2, 999)",
        "UPDATE t SET v = 1 WHERE id = 3",
        "DELETE FROM t WHERE id = 4");
    run(two, "INSERT INTO t VALUES (5, 5, 0), (401, 0, 0) ON CONFLICT (id) DO UPDATE SET v = 2");
    assertThat(table("t", "seq_scan, seq_tup_read, idx_scan, idx_tup_fetch"))
        .isEqualTo("1|400|7|5");
    assertThat(table("t", "n_tup_ins, n_tup_upd, n_tup_del, n_tup_hot_upd"))
        .isEqualTo("401|2|1|null");
    String indexes =
        "SELECT indexrelname, idx_scan, idx_tup_read, idx_tup_fetch FROM pg_stat_user_indexes WHERE"
            + " relname = 't' ORDER BY 1";
    assertThat(rows(one, indexes)).containsExactly("t_k|2|2|1", "t_pkey|5|4|4");
    assertThat(rows(one, "SELECT idx_blks_hit FROM pg_statio_user_indexes WHERE relname = 't'"))
        .containsExactly("null", "null");

    run(one, "TRUNCATE t", "SELECT k FROM t WHERE k = 8");
    run(two, "SELECT pg_stat_reset_single_table_counters('t_pkey'::regclass)");
    assertThat(rows(one, indexes)).containsExactly("t_k|3|2|1", "t_pkey|0|0|0");

    String own = "SELECT n_tup_ins FROM pg_stat_xact_user_tables WHERE relname = 't'";
    run(one, "BEGIN", "INSERT INTO t VALUES (1, 1, 1)");
    assertThat(rows(one, own)).containsExactly("1");
    run(one, "ROLLBACK");
    assertThat(rows(one, own)).containsExactly("0");
  }

  @Test
  void aSubQueryThatReadsForManyRowsAtOnceCountsEachScanOnce() throws SQLException {
    run(
        one,
        "CREATE TABLE q (id int PRIMARY KEY, k int)",
        "INSERT INTO q SELECT g, g FROM generate_series(1, 50) g");
    String sql =
        "SELECT (SELECT k FROM q WHERE id >= g ORDER BY id LIMIT 1) FROM generate_series(1, 40) g";
    assertThat(rows(one, "EXPLAIN " + sql)).anyMatch(line -> line.contains("Apply"));
    run(one, sql);
    assertThat(table("q", "seq_scan, idx_scan, idx_tup_fetch")).isEqualTo("0|40|40");
  }

  @Test
  void liveAndDeadRowsAreThoseOfTheRanges() throws SQLException {
    run(one, "CREATE TABLE d (id int PRIMARY KEY, v int)", "INSERT INTO d VALUES (1, 0), (2, 0)");
    run(one, "UPDATE d SET v = 1 WHERE id = 1", "BEGIN", "INSERT INTO d VALUES (3, 0)", "ROLLBACK");
    assertThat(table("d", "n_live_tup, n_dead_tup, n_tup_ins")).isEqualTo("2|1|3");
  }

  @Test
  void scansOnTheNodesOfTheRangesAreCountedOnce() throws SQLException {
    run(
        one,
        "CREATE TABLE f (id int PRIMARY KEY, v text)",
        "INSERT INTO f SELECT g, g FROM generate_series(1, 300) g",
        "ALTER TABLE f SPLIT AT VALUES (100), (200)",
        "ANALYZE f",
        "SET flow_min_rows = 0");
    String sorted = "SELECT * FROM f ORDER BY v";
    assertThat(rows(one, "EXPLAIN " + sorted)).anyMatch(line -> line.contains("Gather"));
    run(one, sorted, "SET shuffle_min_rows = 0");
    String grouped = "SELECT v, count(DISTINCT id) FROM f GROUP BY v";
    assertThat(rows(one, "EXPLAIN " + grouped)).anyMatch(line -> line.contains("Shuffle"));
    run(one, grouped, "RESET flow_min_rows", "RESET shuffle_min_rows");
    assertThat(table("f", "seq_scan, seq_tup_read")).isEqualTo("2|600");
  }

  @Test
  void anAnalysisIsSeenOnAllNodesAtOnce() throws SQLException {
    String insert =
        "INSERT INTO a SELECT g, CASE WHEN g <= 100 THEN 'x' WHEN g <= 150 THEN 'y' END,"
            + " repeat('z', 99) FROM generate_series(%d, %d) g";
    run(two, "CREATE TABLE a (id int PRIMARY KEY, kind text, long text)", insert.formatted(1, 50));
    // With more rows, an analysis in the background could reset the count.
    assertThat(table("a", "n_mod_since_analyze, last_analyze")).isEqualTo("50|null");
    run(two, insert.formatted(51, 200));
    run(one, "ANALYZE a");
    assertThat(
            table(
                "a",
                "n_mod_since_analyze, analyze_count, last_analyze > now() - interval '1 hour'"))
        .isEqualTo("0|1|t");
    assertThat(rows(two, "SELECT reltuples::int FROM pg_class WHERE relname = 'a'"))
        .containsExactly("200");
    assertThat(
            rows(
                two,
                "SELECT attname, null_frac, avg_width, n_distinct, most_common_vals,"
                    + " most_common_freqs, histogram_bounds[1], histogram_bounds[101] FROM pg_stats"
                    + " WHERE tablename = 'a'"))
        .containsExactly(
            "id|0|4|-1|null|null|1|200",
            "kind|0.25|null|2|{x,y}|{0.5,0.25}|null|null",
            "long|0|null|1|null|null|null|null");
  }

  @Test
  void aDatabaseCountsItsSessionsTransactionsAndFiles() throws SQLException {
    run(one, "CREATE DATABASE shop");
    String view = " FROM pg_stat_database WHERE datname = 'shop'";
    try (Connection first = CLUSTER.connect(0, "massif", "shop");
        Connection second = CLUSTER.connect(1, "massif", "shop")) {
      run(
          first,
          "CREATE TABLE o (id int PRIMARY KEY)",
          "SET work_mem = 64",
          "SELECT pg_stat_reset()");
      run(second, "INSERT INTO o VALUES (1)", "BEGIN", "SELECT * FROM o", "ROLLBACK");
      assertFails(second, "INSERT INTO o VALUES (1)", "23505");
      run(
          first,
          "SELECT count(*) FROM (SELECT g FROM generate_series(1, 30000) g ORDER BY -g OFFSET 1)"
              + " s");
      // The reset is a transaction too.
      assertThat(
              rows(
                  one,
                  "SELECT numbackends, xact_commit, xact_rollback, tup_returned, blks_hit" + view))
          .containsExactly("2|3|2|1|null");
      assertThat(
              rows(
                  one,
                  "SELECT temp_files > 0, temp_bytes > 0, active_time > 0, session_time > 0,"
                      + " idle_in_transaction_time > 0, stats_reset IS NOT NULL"
                      + view))
          .containsExactly("t|t|t|t|t|t");
    }
  }

  @Test
  void jobsAndRunningCopiesAreListed() throws Exception {
    run(
        one,
        "CREATE TABLE j (id int PRIMARY KEY, k int)",
        "INSERT INTO j VALUES (1, 1), (2, 2)",
        "CREATE INDEX j_k ON j (k)",
        "CREATE ROLE onlooker LOGIN");
    String jobs =
        "SELECT kind, status, fraction, node_id, pid IS NULL FROM massif_internal.massif_jobs WHERE"
            + " table_name = 'public.j'";
    CopyIn copy = one.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY j FROM STDIN");
    try (Connection onlooker = CLUSTER.connect(1, "onlooker", "massif")) {
      assertThat(rows(two, jobs))
          .containsExactly("CREATE INDEX|succeeded|1|1|t", "COPY FROM|running|null|1|f");
      assertThat(rows(onlooker, jobs)).isEmpty();
    } finally {
      copy.endCopy();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aDeadNodeIsNamedInAWarning() throws SQLException {
    run(two, "SELECT 1 AS before_the_end");
    CLUSTER.running().nodes().get(2).close();
    try (Statement statement = one.createStatement();
        ResultSet result =
            statement.executeQuery(
                "SELECT calls FROM pg_stat_statements WHERE query LIKE '%before_the_end'")) {
      assertThat(result.next()).isTrue();
      assertThat(statement.getWarnings().getMessage())
          .isEqualTo("pg_stat_statements is incomplete: node 3 did not answer");
    }
    assertThat(
            rows(one, "SELECT connections > 0 FROM massif_internal.massif_nodes ORDER BY node_id"))
        .containsExactly("t", "t", "null");
  }
}
