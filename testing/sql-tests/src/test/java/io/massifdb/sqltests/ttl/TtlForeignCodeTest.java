package io.massifdb.sqltests.ttl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.ttl.Ttls.BY_E;
import static io.massifdb.sqltests.ttl.Ttls.awaitRows;
import static io.massifdb.sqltests.ttl.Ttls.status;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The job of a superuser's table lends its rights to no code of the role `@`. The table `app.seen`
/// lists the roles as which that code has run.
@Tag("slow")
@Timeout(90)
@Isolated
class TtlForeignCodeTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private static final String ON_DELETE = " DELETE ON t FOR EACH ROW ";

  private final String name = "f" + NUMBERS.incrementAndGet();
  private Connection sql;

  @BeforeEach
  void connect() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      Ttls.hurry(first);
      run(first, "CREATE DATABASE " + name);
    }
    sql = CLUSTER.connect(0, "massif", name);
    play(
        """
        CREATE ROLE @; CREATE SCHEMA app AUTHORIZATION @;
        CREATE TABLE t (id int PRIMARY KEY, e timestamptz) PARTITION BY LIST (id);
        CREATE TABLE part PARTITION OF t DEFAULT;
        INSERT INTO t VALUES (1, '2000-01-01');
        SET ROLE @;
        CREATE TABLE app.seen (who text);
        CREATE FUNCTION app.note() RETURNS bool LANGUAGE plpgsql AS
          $$ BEGIN INSERT INTO app.seen VALUES (current_user); RETURN true; END $$;
        CREATE FUNCTION app.fire() RETURNS trigger LANGUAGE plpgsql AS
          $$ BEGIN INSERT INTO app.seen VALUES (current_user); RETURN OLD; END $$;
        CREATE FUNCTION app.inlined() RETURNS bool LANGUAGE sql AS
          $$ SELECT pg_catalog.lo_create(0) > 0 $$;
        CREATE FUNCTION app.pass() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql AS
          $$ BEGIN RETURN OLD; END $$;
        CREATE FUNCTION app.ends(timestamptz) RETURNS timestamptz STABLE RETURN $1;
        RESET ROLE;
        CREATE FUNCTION own() RETURNS trigger LANGUAGE plpgsql AS
          $$ BEGIN EXECUTE coalesce(TG_ARGV[0], 'SELECT'); RETURN OLD; END $$\
        """);
  }

  @AfterEach
  void close() throws SQLException {
    play("ALTER TABLE t RESET (ttl)");
    sql.close();
  }

  private void play(String script) throws SQLException {
    run(sql, script.replace("@", name), "RESET ROLE");
  }

  private void start() throws SQLException {
    run(sql, "ALTER TABLE t SET (" + BY_E + ")");
  }

  private void awaitRefusal() throws SQLException {
    eventually(() -> assertThat(status(sql, "t", "error")).contains("another role's code"));
    assertThat(rows(sql, "SELECT id FROM t")).containsExactly("1");
    assertThat(rows(sql, "TABLE app.seen")).isEmpty();
    assertThat(rows(sql, "SELECT oid FROM pg_largeobject_metadata")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "BEFORE" + ON_DELETE + "EXECUTE FUNCTION app.fire()",
        "AFTER" + ON_DELETE + "EXECUTE FUNCTION app.fire()",
        "AFTER DELETE ON t EXECUTE FUNCTION app.fire()",
        "BEFORE DELETE ON part FOR EACH ROW EXECUTE FUNCTION app.fire()",
        "BEFORE" + ON_DELETE + "EXECUTE FUNCTION own('SELECT app.inlined()')",
        "BEFORE" + ON_DELETE + "EXECUTE FUNCTION own('SELECT lo_create(0)')",
        "BEFORE" + ON_DELETE + "WHEN (app.note()) EXECUTE FUNCTION app.pass()",
        "BEFORE" + ON_DELETE + "WHEN (app.inlined()) EXECUTE FUNCTION app.pass()",
        "BEFORE" + ON_DELETE + "WHEN (lo_create(0) > 0) EXECUTE FUNCTION app.pass()"
      })
  void aGranteesTriggerIsRefusedEvenAfterTheRevoke(String trigger) throws SQLException {
    play("GRANT ALL ON t, part TO @; SET ROLE @; CREATE TRIGGER x " + trigger);
    play("REVOKE ALL ON t, part FROM @");
    start();
    awaitRefusal();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EXECUTE FUNCTION app.fire()",
        "EXECUTE FUNCTION own('SELECT lo_create(0)')",
        "WHEN (lo_create(0) > 0) EXECUTE FUNCTION app.pass()"
      })
  void theTriggerOfAPartitionsOwnerIsRefused(String action) throws SQLException {
    play(
        "GRANT USAGE ON SCHEMA public TO @; ALTER TABLE part OWNER TO @; SET ROLE @;"
            + " CREATE TRIGGER x BEFORE DELETE ON part FOR EACH ROW "
            + action);
    start();
    awaitRefusal();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT app.note()",
        "SELECT app.inlined()",
        "TABLE app.acting",
        "INSERT INTO app.log DEFAULT VALUES"
      })
  void theOwnersTriggerReachesNoCodeOfOthers(String statement) throws SQLException {
    play(
        "SET ROLE @; CREATE VIEW app.acting AS SELECT lo_create(0);"
            + " CREATE TABLE app.log (o oid DEFAULT lo_create(0))");
    play("CREATE TRIGGER x BEFORE" + ON_DELETE + "EXECUTE FUNCTION own('" + statement + "')");
    start();
    awaitRefusal();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ALTER DOMAIN app.d ADD CHECK (lo_create(0) > 0) | SELECT 1::app.d
          ALTER DOMAIN app.d ADD CHECK (app.inlined())    | INSERT INTO log VALUES (1)
          ALTER DOMAIN app.d ADD CHECK (lo_create(0) > 0) | SELECT 1::derived
          ALTER DOMAIN app.d ADD CHECK (lo_create(0) > 0) | SELECT ARRAY[1]::app.d[]
          ALTER DOMAIN app.d ADD CHECK (lo_create(0) > 0) | SELECT declares()
          ALTER DOMAIN app.d SET DEFAULT lo_create(0)     | INSERT INTO log DEFAULT VALUES
          CREATE OR REPLACE FUNCTION app.f(o oid = lo_create(0)) RETURNS int SECURITY DEFINER RETURN 1 | SELECT app.f()
          CREATE OR REPLACE FUNCTION app.f(o oid = lo_create(0)) RETURNS int SECURITY DEFINER RETURN 1 | TABLE calls
          """)
  void domainsAndParametersBringNoCodeOfOthers(String change, String statement)
      throws SQLException {
    play(
        """
        SET ROLE @; CREATE DOMAIN app.d int;
        CREATE FUNCTION app.f(o oid = 0) RETURNS int SECURITY DEFINER RETURN 1;
        RESET ROLE; CREATE DOMAIN derived app.d; CREATE TABLE log (n app.d);
        CREATE VIEW calls AS SELECT app.f();
        CREATE FUNCTION declares() RETURNS int LANGUAGE plpgsql AS
          $$ DECLARE n app.d := 1; BEGIN RETURN 1; END $$\
        """);
    play("CREATE TRIGGER x BEFORE" + ON_DELETE + "EXECUTE FUNCTION own('" + statement + "')");
    play("SET ROLE @; " + change);
    start();
    awaitRefusal();
  }

  @ParameterizedTest
  @CsvSource({"NULL, ADD CHECK (lo_create(0) > 0) NOT VALID", "DEFAULT, SET DEFAULT lo_create(0)"})
  void theActionOfAKeyRunsNoDomainOfOthers(String action, String change) throws SQLException {
    play("SET ROLE @; CREATE DOMAIN app.d int");
    play("CREATE TABLE child (id app.d REFERENCES t ON DELETE SET " + action + ")");
    play("INSERT INTO child VALUES (1); SET ROLE @; ALTER DOMAIN app.d " + change);
    start();
    awaitRefusal();
  }

  @Test
  void anotherRolesDomainMayCompute() throws SQLException {
    play("SET ROLE @; CREATE DOMAIN app.d int DEFAULT abs(-1) CHECK (abs(VALUE) > 0)");
    play("CREATE TABLE log (n app.d)");
    play(
        "CREATE TRIGGER x BEFORE"
            + ON_DELETE
            + "EXECUTE FUNCTION own('INSERT INTO log DEFAULT VALUES')");
    start();
    awaitRows(sql, "TABLE log", "1");
  }

  @Test
  void theExpressionCallsNoFunctionOfOthers() throws SQLException {
    run(sql, "ALTER TABLE t SET (" + BY_E.replace("'e'", "'app.ends(e)'") + ")");
    awaitRefusal();
    play("ALTER FUNCTION app.ends OWNER TO massif");
    awaitRows(sql, "TABLE t");
  }

  @Test
  void aDefinerRunsAsItsOwnerAndLeavesNothingInTheSession() throws SQLException {
    play(
        """
        GRANT ALL ON t TO @; ALTER TABLE part OWNER TO @;
        CREATE TRIGGER z BEFORE DELETE ON t FOR EACH ROW EXECUTE FUNCTION
          own('INSERT INTO app.seen VALUES (current_user || current_setting(''search_path''))');
        SET ROLE @;
        CREATE FUNCTION app.poison() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO app.seen VALUES (current_user);
          SET search_path = app;
          BEGIN CREATE TEMP TABLE shadow (); EXCEPTION WHEN insufficient_privilege THEN RETURN OLD; END;
          RETURN NULL; END $$;
        CREATE TRIGGER a BEFORE DELETE ON t FOR EACH ROW EXECUTE FUNCTION app.poison()\
        """);
    start();
    awaitRows(sql, "TABLE t");
    assertThat(rows(sql, "TABLE app.seen ORDER BY 1"))
        .containsExactly(name, "massifpg_catalog, \"public\", pg_temp");
  }

  @Test
  void theTriggersOfACascadeRunAsTheOwnerOfTheirTable() throws SQLException {
    play(
        """
        GRANT REFERENCES ON t TO @; SET ROLE @;
        CREATE TABLE app.child (id int REFERENCES t ON DELETE CASCADE);
        INSERT INTO app.child VALUES (1);
        CREATE TRIGGER a BEFORE DELETE ON app.child FOR EACH ROW EXECUTE FUNCTION app.fire();
        CREATE TRIGGER b AFTER DELETE ON app.child FOR EACH ROW WHEN (app.note())
          EXECUTE FUNCTION app.fire();
        CREATE TRIGGER c AFTER DELETE ON app.child EXECUTE FUNCTION app.fire();
        CREATE TRIGGER d BEFORE DELETE ON app.child EXECUTE FUNCTION app.fire();
        CREATE CONSTRAINT TRIGGER e AFTER DELETE ON app.child INITIALLY DEFERRED
          FOR EACH ROW EXECUTE FUNCTION app.fire()\
        """);
    start();
    awaitRows(sql, "TABLE t");
    assertThat(rows(sql, "TABLE app.seen")).hasSize(6).containsOnly(name);
  }

  @Test
  void theLogHasNoValueOfARow() throws SQLException {
    Logger logger = Logger.getLogger("io.massifdb.cluster.job.JobDriver");
    List<String> log = new CopyOnWriteArrayList<>();
    logger.setFilter(record -> !log.add(new SimpleFormatter().format(record)));
    try {
      play(
          "UPDATE t SET id = 1918171615; CREATE TABLE child AS SELECT id FROM t;"
              + " ALTER TABLE child ADD FOREIGN KEY (id) REFERENCES t");
      start();
      eventually(() -> assertThat(status(sql, "t", "error")).contains("1918171615"));
      eventually(() -> assertThat(log).anyMatch(it -> it.contains("23503")));
      assertThat(log).noneMatch(it -> it.contains("1918171615"));
    } finally {
      logger.setFilter(null);
    }
  }
}
