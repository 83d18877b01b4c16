package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.ignored.Ignored;
import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Nothing is accepted and dropped without a word.
class IgnoredClausesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String NOTICE = "00000";
  private static final String WARNING = "01000";

  @BeforeAll
  static void create() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE t (a int PRIMARY KEY, b text)",
          "CREATE VIEW v AS SELECT 1 AS a");
    }
  }

  private static List<String> states(@Nullable SQLWarning first) {
    List<String> states = new ArrayList<>();
    for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
      states.add(warning.getSQLState());
    }
    return states;
  }

  private static List<String> notices(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return states(statement.getWarnings());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          00000 | CREATE UNLOGGED TABLE u (a int)
          00000 | CREATE TABLE f (a int) WITH (fillfactor = 100)
          00000 | CREATE INDEX ON t (b text_pattern_ops)
          none  | CREATE DATABASE german LC_COLLATE 'de_DE.UTF-8'
          00000 | ALTER TABLE t RESET (fillfactor)
          00000 | ALTER TABLE t ALTER b SET STATISTICS -1
          none  | COMMENT ON SCHEMA public IS 'kept'
          00000 | COMMENT ON LANGUAGE plpgsql IS 'lost'
          00000 | COMMENT ON LARGE OBJECT 7 IS 'lost'
          00000 | VACUUM FULL t
          00000 | VACUUM (ANALYZE) pg_catalog.pg_class
          00000 | CLUSTER t USING t_pkey
          00000 | CLUSTER t_pkey ON public.t
          00000 | VACUUM t, v, t_pkey, pg_class, pg_catalog.pg_statistic
          00000 | REINDEX TABLE pg_class
          00000 | REINDEX TABLE pg_catalog.pg_attribute
          00000 | REINDEX INDEX pg_class_oid_index
          00000 | CHECKPOINT
          00000 | CREATE OR REPLACE PROCEDURAL LANGUAGE plpgsql
          00000 | CREATE STATISTICS pairs ON a, b FROM t
          none  | CREATE USER mapping
          00000 | EXPLAIN (BUFFERS) SELECT 1
          00000 | SET enable_seqscan = off
          00000 | SET synchronous_commit = off
          00000 | SET maintenance_work_mem = '1GB'
          00000 | SET random_page_cost = 1.1
          00000 | SET log_statement = 'all'
          00000 | CREATE USER empty PASSWORD ''
          none  | SET lc_time = 'C'
          none  | SET session_replication_role = origin
          none  | SET synchronize_seqscans TO off
          none  | SET default_tablespace = ''
          none  | CREATE DATABASE plain TEMPLATE template0 ENCODING 'UTF8' LC_COLLATE 'C'
          none  | CREATE INDEX ON t USING hash (b) WITH (bucket_count = 4)
          """)
  void aClauseWithoutEffectIsReported(String state, String sql) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThat(notices(connection, sql))
          .isEqualTo(state.equals("none") ? List.of() : List.of(state));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0A000 | CREATE OR REPLACE RULE r AS ON DELETE TO t DO INSTEAD NOTHING
          0A000 | CREATE FOREIGN DATA WRAPPER w
          0A000 | CREATE USER MAPPING FOR PUBLIC SERVER s
          0A000 | ALTER FOREIGN TABLE f OWNER TO massif
          0A000 | CREATE TRUSTED LANGUAGE plperl
          55000 | ALTER TABLE t ALTER b SET EXPRESSION AS (1)
          42601 | ALTER TABLE t SET nonsense
          0A000 | SET quote_all_identifiers = on
          0A000 | SET temp_tablespaces = fast
          0A000 | CREATE DATABASE latin TEMPLATE template0 ENCODING 'LATIN1' LOCALE 'C'
          0A000 | CREATE TABLE n (a int GENERATED ALWAYS AS IDENTITY (RESTART 5))
          0A000 | CREATE FUNCTION f() RETURNS int SET transaction_read_only = on RETURN 1
          0A000 | SELECT lo_create(1); SELECT count(*) FROM pg_largeobject
          42602 | SET hnsw.ef_serch = 100
          0A000 | SET lc_numeric = 'de_DE.UTF-8'
          0A000 | ALTER ROLE massif SET array_nulls = off
          55000 | ALTER ROLE massif NOSUPERUSER VALID UNTIL '2020-01-01'
          55000 | ALTER ROLE massif NOLOGIN
          42809 | CHECK TABLE pg_class
          42809 | CHECK TABLE information_schema.tables
          42P01 | CHECK TABLE pg_nosuch
          42601 | VACUUM t t t
          42P01 | VACUUM ANALYZE nosuch
          42P01 | VACUUM t, nosuch
          42P01 | CLUSTER nosuch
          42P01 | REINDEX TABLE public.pg_class
          42704 | CLUSTER t USING nosuch
          42809 | CLUSTER t USING v
          42809 | CLUSTER v
          """)
  void whatWouldGiveAWrongResultIsRefused(String state, String sql) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThatThrownBy(() -> run(connection, sql))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
    }
  }

  @Test
  void vacuumAnalyzeMeasuresAndOtherFiguresAreNull() throws SQLException {
    try (Connection connection = CLUSTER.connect(0, "massif", "massif?preferQueryMode=simple")) {
      run(connection, "CREATE TABLE counted AS SELECT generate_series(1, 7) AS a");
      assertThat(notices(connection, "VACUUM ANALYZE counted")).containsExactly(NOTICE);
      assertThat(
              rows(
                  connection,
                  "SELECT analyze_count, last_vacuum, vacuum_count FROM"
                      + " pg_stat_user_tables WHERE relname = 'counted'"))
          .containsExactly("1|null|null");
    }
  }

  @Test
  void pagesAndIndexEntriesAreEstimatedOrUnknown() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE sized (a int8 PRIMARY KEY, b int4)",
          "CREATE INDEX sized_b ON sized (b)",
          "CREATE INDEX sized_part ON sized (b) WHERE b > 5");
      String sizes =
          "SELECT relname, relpages, reltuples::int FROM pg_class WHERE relname LIKE 'sized%' ORDER"
              + " BY 1";
      assertThat(rows(connection, sizes))
          .containsExactly("sized|0|-1", "sized_b|0|-1", "sized_part|0|-1", "sized_pkey|0|-1");
      run(
          connection,
          "INSERT INTO sized SELECT i, i FROM generate_series(1, 2048) i",
          "ANALYZE sized");
      assertThat(rows(connection, sizes))
          .containsExactly(
              "sized|3|2048", "sized_b|1|2048", "sized_part|0|-1", "sized_pkey|2|2048");
    }
  }

  @Test
  void statementsAndCursorsShowNothingMadeUp() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "PREPARE p AS SELECT 1", "BEGIN");
      run(connection, "DECLARE b BINARY CURSOR FOR SELECT 1", "DECLARE c CURSOR FOR SELECT 1");
      assertThat(
              rows(
                  connection,
                  "SELECT generic_plans, custom_plans FROM pg_prepared_statements WHERE name ="
                      + " 'p'"))
          .containsExactly("null|null");
      assertThat(rows(connection, "SELECT name FROM pg_cursors WHERE is_binary"))
          .containsExactly("b");
    }
  }

  @Test
  void theViewsOfTimeZonesHaveOffsets() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThat(
              rows(
                  connection,
                  "SELECT abbrev, utc_offset, is_dst::text FROM pg_timezone_names WHERE name ="
                      + " 'Asia/Tokyo'"))
          .containsExactly("JST|09:00:00|false");
      assertThat(rows(connection, "SELECT count(*) FROM pg_timezone_names() WHERE name = 'UTC'"))
          .containsExactly("1");
      assertThat(
              rows(
                  connection,
                  "SELECT abbrev, utc_offset, is_dst::text FROM pg_timezone_abbrevs WHERE abbrev IN"
                      + " ('CEST', 'EST', 'SGT') ORDER BY 1"))
          .containsExactly("CEST|02:00:00|true", "EST|-05:00:00|false", "SGT|08:00:00|false");
    }
  }

  @Test
  void whatADefinitionKeepsGivesNoNotice() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      for (String sql :
          List.of(
              "CREATE DOMAIN code AS text COLLATE \"C\" CHECK (lower(VALUE) = VALUE)",
              "CREATE DOMAIN slug AS text CHECK (VALUE COLLATE \"C\" ~ '^\\w+$')",
              "ALTER DOMAIN slug ADD CHECK (upper(VALUE COLLATE \"C\") = VALUE)",
              "CREATE TYPE coded AS (code text COLLATE \"POSIX\")")) {
        assertThat(notices(connection, sql)).as(sql).isEmpty();
      }
      assertThat(notices(connection, "CREATE VIEW checked AS SELECT a FROM t WITH CHECK OPTION"))
          .isEmpty();
    }
  }

  @Test
  void theManualListsEveryKind() throws IOException {
    String page = Files.readString(Path.of("../../docs/sql/ignored.md"));
    for (Ignored kind : Ignored.values()) {
      assertThat(page).contains((kind.misleads() ? "WARNING" : "NOTICE") + " | " + kind.reason());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          42704 | -c default_transaction_readonly=on
          42704 | --default-transaction-readonly=on
          42601 | default_transaction_read_only=on
          42601 | -c default_transaction_read_only
          42601 | -c
          22023 | -c default_transaction_read_only=always
          22023 | -c statement_timeout=-1
          22023 | -c client_min_messages=quiet
          22023 | -c traceparent=none
          42602 | -c ivfflat.probe=10
          0A000 | -c lc_time=de
          0A000 | -c array_nulls=off
          """)
  void aStartUpOptionThatCannotBeHonouredRefusesTheLogin(String state, String options) {
    assertThatThrownBy(() -> startWith(options))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  @Test
  void aHyphenCountsAsAnUnderscoreOnlyInTheNameOfAStartUpOption() throws SQLException {
    try (Connection connection = startWith("-c default-transaction-read-only=t --app.id=a-b")) {
      assertThat(
              rows(
                  connection,
                  "SELECT current_setting('transaction_read_only'), current_setting('app.id')"))
          .containsExactly("on|a-b");
    }
  }

  private static Connection startWith(String options) throws SQLException {
    return CLUSTER.connect(0, "massif", "massif?options=" + URLEncoder.encode(options, UTF_8));
  }

  @Test
  void clientMinMessagesHidesNoticesAndShowsInPgSettings() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThat(states(connection.getWarnings())).isEmpty();
      run(connection, "SET client_min_messages = warning");
      assertThat(notices(connection, "VACUUM")).isEmpty();
      assertThat(notices(connection, "COMMENT ON DATABASE absent IS 'x'")).containsExactly(WARNING);
      assertThat(
              rows(
                  connection, "SELECT setting FROM pg_settings WHERE name = 'client_min_messages'"))
          .containsExactly("warning");
    }
  }

  @Test
  void sequenceOptionsTakeEffect() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE SEQUENCE lifted MAXVALUE 2 RESTART 2",
          "ALTER SEQUENCE lifted NO MAXVALUE");
      assertThat(rows(connection, "SELECT nextval('lifted'), nextval('lifted')"))
          .containsExactly("2|3");
      run(
          connection,
          "CREATE TABLE named (id int GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME public.ids))");
      run(connection, "SELECT setval('ids', 8)");
      assertThat(rows(connection, "INSERT INTO named DEFAULT VALUES RETURNING id"))
          .containsExactly("9");
    }
  }
}
