package io.massifdb.server.driver;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.assertFails;
import static io.massifdb.server.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.Relay;
import io.massifdb.server.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// The driver goes on only in a session like the lost one, and repeats only what had no effect,
/// however a statement hides what it does.
@Tag("slow")
class SessionStateTest {
  private static final String WHO =
      "SELECT current_user || ' ' || coalesce(current_setting('app.tenant', true), '-')";
  private static final String CHANGES =
      "pg_logical_slot_%s_binary_changes('feed', NULL, NULL, 'proto_version', '1',"
          + " 'publication_names', 'jobs')";

  private static TestNodes nodes;
  private static Connection admin;
  private Relay relay;
  @AutoClose private Connection c;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    nodes = new TestNodes(directory, 1).found();
    admin = DriverManager.getConnection(nodes.pinned(1));
    run(
        admin,
        """
        CREATE ROLE web LOGIN;
        CREATE SEQUENCE numbers;
        CREATE TABLE jobs (id int PRIMARY KEY);
        CREATE PUBLICATION jobs FOR TABLE jobs;
        CREATE FUNCTION log_in(who text) RETURNS text LANGUAGE sql AS
          $$ SELECT set_config('app.tenant', who, false); SELECT set_config('role', 'web', false) $$;
        CREATE FUNCTION exec(command text) RETURNS int LANGUAGE plpgsql AS
          $$ BEGIN EXECUTE command; RETURN 1; END $$;
        CREATE FUNCTION claim() RETURNS int LANGUAGE plpgsql AS $$ BEGIN
          IF EXISTS (TABLE jobs) THEN DELETE FROM jobs; RETURN 1; END IF; RETURN 0; END $$;
        CREATE FUNCTION looks_stable() RETURNS int STABLE LANGUAGE sql AS 'SELECT claim()';
        CREATE VIEW claimed AS SELECT claim();
        CREATE FUNCTION twice(n int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 2 * n; END';
        CREATE FUNCTION logs_in() RETURNS trigger LANGUAGE plpgsql AS
          $$ BEGIN PERFORM log_in('ann'); RETURN NULL; END $$;
        CREATE TABLE visits (id int);
        CREATE CONSTRAINT TRIGGER late AFTER INSERT ON visits INITIALLY DEFERRED
          FOR EACH ROW EXECUTE FUNCTION logs_in();
        CREATE FUNCTION quiet() RETURNS bigint LANGUAGE plpgsql AS
          $$ BEGIN RETURN setval('numbers', 5); EXCEPTION WHEN OTHERS THEN RETURN 0; END $$
        """);
  }

  @AfterAll
  static void stop() throws Exception {
    admin.close();
    nodes.close();
  }

  @BeforeEach
  void connect() throws Exception {
    relay = nodes.relayTo(1);
    c = open("");
  }

  private Connection open(String properties) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:massif://" + relay.address() + "/massif?massif.discover=false" + properties);
  }

  private void lose() throws IOException {
    relay.leadTo(nodes.sql(1));
  }

  private void assertStaysDead() throws SQLException {
    for (int i = 0; i < 2; i++) {
      assertFails("08006", () -> ask(c, "SELECT 1"));
    }
    assertThat(c.isValid(5)).isFalse();
    assertThat((Throwable) c.getWarnings()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT log_in('ann')",
        "SELECT exec('SET app.tenant = ann'), exec('SET ROLE web')",
        "INSERT INTO visits VALUES (1)"
      })
  void whatARoutineHasSetIsRestored(String sql) throws Exception {
    run(c, sql);
    for (int i = 0; i < 2; i++) {
      String process = ask(c, "SELECT pg_backend_pid()");
      lose();
      assertThat(ask(c, WHO)).isEqualTo("web ann");
      assertThat(ask(c, "SELECT pg_backend_pid()")).isNotEqualTo(process);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ROLE", "SESSION AUTHORIZATION"})
  void aRoleThatHasTakenTheNameIsNotAssumed(String kind) throws Exception {
    run(admin, "CREATE ROLE replaced");
    try {
      run(c, "SET " + kind + " replaced");
      run(admin, "DROP ROLE replaced; CREATE ROLE replaced SUPERUSER");
      lose();
      assertThatThrownBy(() -> ask(c, WHO)).isInstanceOf(SQLException.class);
      assertFails("08006", () -> ask(c, WHO));
    } finally {
      run(admin, "DROP ROLE replaced");
    }
  }

  @Test
  void anyValueIsCarriedAndNoLocalOne() throws Exception {
    run(c, "SET app.tenant = E'a&b=''%00\\\\ é'; SET work_mem = '5MB'; SET DateStyle = 'ISO, DMY'");
    c.setAutoCommit(false);
    run(c, "SET work_mem = '6MB'; SET LOCAL work_mem = '7MB'; SET LOCAL ROLE web");
    c.commit();
    run(c, "SET work_mem = '8MB'");
    lose();
    assertFails("08006", () -> run(c, "SELECT 1"));
    c.rollback();
    assertThat(ask(c, WHO)).isEqualTo("massif a&b='%00\\ é");
    assertThat(ask(c, "SHOW work_mem")).isEqualTo("6MB");
    assertThat(ask(c, "SHOW DateStyle")).isEqualTo("ISO, DMY");
  }

  @Test
  void defaultsThatHaveChangedSinceTheLoginDoNotReachTheNewSession() throws Exception {
    run(admin, "ALTER ROLE web SET work_mem = '9MB'");
    try (Connection web = open("&user=web")) {
      run(admin, "ALTER ROLE web RESET work_mem; ALTER ROLE web SET app.tenant = bob");
      run(admin, "ALTER ROLE web SET search_path = other");
      lose();
      assertThat(ask(web, WHO)).isEqualTo("web -");
      assertThat(ask(web, "SHOW work_mem")).isEqualTo("9MB");
      assertThat(ask(web, "SHOW search_path")).isEqualTo("\"$user\", public");
    } finally {
      run(admin, "ALTER ROLE web RESET ALL");
    }
  }

  @Test
  void theCarriedSettingsGrantNothing() throws SQLException {
    try (Connection web = open("&user=web")) {
      for (String text :
          new String[] {
            "session_authorization=massif", "role=massif", "session_replication_role=replica"
          }) {
        assertFails("42501", () -> run(web, "SET massif.session_settings = '" + text + "'"));
      }
      assertFails("22023", () -> run(web, "SET massif.session_settings = 'a.b=%'"));
      assertThat(ask(web, WHO)).isEqualTo("web -");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT pg_try_advisory_lock(pg_backend_pid()) | SELECT pg_advisory_unlock_all()
          CREATE TEMP TABLE own (a int)                 | DISCARD TEMP
          LISTEN news                                   | UNLISTEN *
          PREPARE one AS SELECT 1                       | DEALLOCATE one
          DECLARE rest CURSOR WITH HOLD FOR SELECT 1    | CLOSE rest
          SELECT setseed(0.5)                           |
          SELECT pg_create_logical_replication_slot('own', 'pgoutput', true) |
          """)
  void whatNoOtherSessionCanHaveEndsTheConnection(String takes, String givesBack) throws Exception {
    String hidden = "SELECT exec($x$" + takes + "$x$)";
    if (givesBack != null) {
      run(c, hidden);
      run(c, givesBack);
      lose();
      assertThat(ask(c, "SELECT 1")).isEqualTo("1");
    }
    run(c, hidden);
    lose();
    assertStaysDead();
  }

  @Test
  void aWriteOfASessionThatCannotGoOnHasAnUnknownOutcome() throws Exception {
    run(c, "LISTEN news");
    relay.loseAnswerTo("INSERT");
    assertFails("08007", () -> run(c, "INSERT INTO jobs VALUES (9)"));
    assertThat(ask(admin, "DELETE FROM jobs WHERE id = 9 RETURNING id")).isEqualTo("9");
    assertStaysDead();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET ROLE web",
        "INSERT INTO visits VALUES (1)",
        "LISTEN news",
        "CREATE TEMP TABLE own (a int)",
        "DECLARE rest CURSOR WITH HOLD FOR SELECT 1"
      })
  void aLostCommitThatMayHaveChangedTheSessionEndsTheConnection(String sql) throws Exception {
    c.setAutoCommit(false);
    run(c, "DELETE FROM jobs; INSERT INTO jobs VALUES (1)");
    run(c, sql);
    relay.loseAnswerTo("COMMIT");
    try {
      c.commit();
    } catch (SQLException e) {
      assertThat(e.getSQLState()).isEqualTo("08007");
    }
    assertStaysDead();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT claim()",
        "SELECT looks_stable()",
        "SELECT * FROM claimed",
        "SELECT 1; SELECT claim()",
        "SELECT count(*) FROM generate_series(1, 3) g WHERE g = looks_stable()",
        "EXPLAIN ANALYZE SELECT claim()",
        "DO 'BEGIN PERFORM claim(); END'",
        "SELECT nextval('numbers')",
        "SELECT pg_notify('news', '')"
      })
  void whatMayHaveHadAnEffectIsNotRepeated(String sql) throws Exception {
    run(c, "DELETE FROM jobs; INSERT INTO jobs VALUES (1)");
    relay.loseAnswerTo(sql.substring(0, 8));
    assertFails("08007", () -> run(c, sql));
    run(c, "DELETE FROM jobs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT twice(4) FROM pg_sleep(0)            | 8
          (SELECT 'insert into nextval')              | insert into nextval
          SELECT set_config('app.tenant', 'x', false) | x
          SHOW work_mem                               | 64MB
          """)
  void whatCannotHaveHadAnEffectIsRepeated(String sql, String answer) throws Exception {
    String process = ask(c, "SELECT pg_backend_pid()");
    relay.loseAnswerTo(sql);
    assertThat(ask(c, sql)).isEqualTo(answer);
    assertThat(ask(c, "SELECT pg_backend_pid()")).isNotEqualTo(process);
    run(c, "DELETE FROM jobs");
  }

  @ParameterizedTest
  @CsvSource({"true, 08007", "false, 08006"})
  void aQueryThatConsumesASlotIsNotRepeated(boolean autoCommit, String state) throws Exception {
    run(c, "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')");
    try {
      run(c, "DELETE FROM jobs; INSERT INTO jobs VALUES (1)");
      String waiting = "SELECT count(*) > 0 FROM " + CHANGES.formatted("peek");
      assertThat(ask(c, waiting)).isEqualTo("t");
      c.setAutoCommit(autoCommit);
      relay.loseAnswerTo("get_binary");
      assertFails(state, () -> ask(c, "SELECT count(*) FROM " + CHANGES.formatted("get")));
      if (!autoCommit) {
        c.rollback();
      }
      assertThat(ask(c, waiting)).isEqualTo("f");
    } finally {
      run(admin, "SELECT pg_drop_replication_slot('feed')");
    }
  }

  @Test
  void aRoutineCannotHideTheRefusalOfARepetition() throws Exception {
    c.setAutoCommit(false);
    relay.loseAnswerTo("quiet");
    assertFails("08006", () -> ask(c, "SELECT quiet()"));
    c.rollback();
    assertThat(ask(c, "SELECT quiet()")).isEqualTo("5");
    lose();
    assertFails("08006", () -> ask(c, "SELECT 1"));
  }

  @Test
  void otherClientsAreToldNothing() throws SQLException {
    try (Connection plain =
        DriverManager.getConnection("jdbc:postgresql://" + nodes.sql(1) + "/massif?user=massif")) {
      run(plain, "SELECT log_in('ann'), pg_advisory_lock(-1)");
      assertThat(plain.unwrap(PGConnection.class).getParameterStatuses().keySet())
          .noneMatch(name -> name.startsWith("massif."));
    }
  }
}
