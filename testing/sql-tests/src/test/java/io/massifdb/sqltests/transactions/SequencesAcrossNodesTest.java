package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// Sessions of different nodes see one sequence, as sessions of one PostgreSQL server do.
class SequencesAcrossNodesTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private Connection one;
  private Connection two;

  @BeforeEach
  void connect() throws SQLException {
    one = CLUSTER.connect(0);
    two = CLUSTER.connect(1);
  }

  @AfterEach
  void close() throws SQLException {
    one.close();
    two.close();
  }

  /// Takes values from the two nodes in turn.
  private List<String> alternate(String sequence, int count) throws SQLException {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      values.addAll(rows(i % 2 == 0 ? one : two, "SELECT nextval('" + sequence + "')"));
    }
    return values;
  }

  private static void assertFails(Connection connection, String sql, String sqlState) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
  }

  @Test
  void setvalHoldsForEveryNode() throws SQLException {
    run(one, "CREATE TABLE invoice (id serial PRIMARY KEY)", "INSERT INTO invoice DEFAULT VALUES");
    run(one, "INSERT INTO invoice VALUES (2), (3)");
    run(two, "SELECT setval('invoice_id_seq', (SELECT max(id) FROM invoice))");
    assertThat(rows(one, "INSERT INTO invoice DEFAULT VALUES RETURNING id")).containsExactly("4");

    run(two, "SELECT setval('invoice_id_seq', 50, false)");
    assertThat(rows(one, "SELECT last_value, is_called FROM invoice_id_seq"))
        .containsExactly("50|f");
    assertThat(rows(one, "SELECT pg_sequence_last_value('invoice_id_seq')"))
        .containsExactly("null");
    assertThat(alternate("invoice_id_seq", 3)).containsExactly("50", "51", "52");
    assertThat(rows(two, "SELECT last_value, is_called FROM invoice_id_seq"))
        .containsExactly("52|t");
  }

  /// The server would retry the first text as a statement, the others as a round or a transaction.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "DO $$ BEGIN PERFORM setval('gate_seq', n) FROM gate; UPDATE gate SET n = 0; END $$",
        "SELECT setval('gate_seq', n) FROM gate; UPDATE gate SET n = 0",
        "BEGIN; SELECT setval('gate_seq', n) FROM gate; UPDATE gate SET n = 0; COMMIT"
      })
  void aConflictDoesNotRepeatSetval(String text) throws Exception {
    run(two, "DROP TABLE IF EXISTS gate", "CREATE TABLE gate (id int PRIMARY KEY, n int)");
    run(two, "CREATE SEQUENCE gate_seq OWNED BY gate.n", "INSERT INTO gate VALUES (1, 100)");
    run(two, "BEGIN", "UPDATE gate SET n = 99");
    try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
      Future<?> setter = threads.submit(() -> assertFails(one, text, "40001"));
      await("setval has run")
          .until(
              () -> setter.isDone() || !rows(two, "SELECT is_called FROM gate_seq").contains("f"));
      List<String> taken = rows(two, "SELECT nextval('gate_seq')");
      run(two, "COMMIT");
      setter.get();
      assertThat(taken).containsExactly("101");
    }
    assertThat(rows(two, "SELECT nextval('gate_seq')")).containsExactly("102");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"DROP SEQUENCE brief_seq", "DROP TABLE brief", "ALTER TABLE brief DROP n"})
  void lastvalEndsWithItsSequence(String drop) throws SQLException {
    run(one, "DROP TABLE IF EXISTS brief", "CREATE TABLE brief (id int, n int)");
    run(one, "CREATE SEQUENCE brief_seq OWNED BY brief.n", "SELECT nextval('brief_seq')");
    run(one, "BEGIN", drop);
    assertFails(one, "SELECT lastval()", "55000");
    run(one, "ROLLBACK");
    assertThat(rows(one, "SELECT lastval()")).containsExactly("1");
    run(two, drop);
    assertFails(one, "SELECT lastval()", "55000");
  }

  @Test
  void limitsAndCyclesAreShared() throws SQLException {
    run(one, "CREATE SEQUENCE tiny MAXVALUE 3", "CREATE SEQUENCE wheel MAXVALUE 3 CYCLE");
    run(one, "CREATE SEQUENCE down INCREMENT -2 MINVALUE -5 CYCLE");
    assertThat(alternate("tiny", 3)).containsExactly("1", "2", "3");
    assertFails(one, "SELECT nextval('tiny')", "2200H");
    assertFails(two, "SELECT nextval('tiny')", "2200H");
    run(two, "SELECT setval('tiny', 2)");
    assertThat(alternate("tiny", 1)).containsExactly("3");
    assertThat(alternate("wheel", 5)).containsExactly("1", "2", "3", "1", "2");
    assertThat(rows(two, "SELECT nextval('wheel') FROM generate_series(1, 5)"))
        .containsExactly("3", "1", "2", "3", "1");
    assertThat(alternate("wheel", 1)).containsExactly("2");
    assertThat(alternate("down", 5)).containsExactly("-1", "-3", "-5", "-1", "-3");
  }

  @Test
  void theEndsOfBigintDoNotOverflow() throws SQLException {
    run(one, "CREATE SEQUENCE wide MINVALUE " + Long.MIN_VALUE + " INCREMENT " + Long.MAX_VALUE);
    run(two, "SELECT setval('wide', '" + Long.MIN_VALUE + "', false)");
    assertThat(alternate("wide", 3))
        .containsExactly("" + Long.MIN_VALUE, "-1", "" + (Long.MAX_VALUE - 1));
    assertFails(two, "SELECT nextval('wide')", "2200H");
  }

  @Test
  void aRestartIsTransactional() throws SQLException {
    run(one, "CREATE SEQUENCE again");
    assertThat(alternate("again", 2)).containsExactly("1", "2");
    run(one, "BEGIN", "ALTER SEQUENCE again RESTART WITH 100");
    assertThat(rows(one, "SELECT nextval('again')")).containsExactly("100");
    run(one, "ROLLBACK");
    assertThat(alternate("again", 2)).containsExactly("3", "4");

    run(one, "BEGIN", "ALTER SEQUENCE again RESTART WITH 100", "SELECT nextval('again')");
    assertThat(rows(one, "SELECT last_value FROM again")).containsExactly("100");
    run(one, "COMMIT");
    assertThat(alternate("again", 2)).containsExactly("101", "102");
    run(two, "ALTER SEQUENCE again RESTART", "ALTER SEQUENCE again INCREMENT 10");
    assertThat(alternate("again", 2)).containsExactly("1", "11");
  }

  @Test
  void drawsUnderRulesThatAreRolledBackRepeatNoValue() throws SQLException {
    run(one, "CREATE SEQUENCE turned");
    assertThat(alternate("turned", 3)).containsExactly("1", "2", "3");
    run(one, "BEGIN", "ALTER SEQUENCE turned MAXVALUE 3 CYCLE");
    assertThat(rows(one, "SELECT nextval('turned')")).containsExactly("1");
    run(one, "ROLLBACK");
    assertThat(alternate("turned", 1)).containsExactly("4");

    run(one, "BEGIN", "ALTER SEQUENCE turned INCREMENT 10", "SAVEPOINT a");
    assertThat(rows(one, "SELECT nextval('turned')")).containsExactly("14");
    run(one, "ROLLBACK TO a", "ALTER SEQUENCE turned INCREMENT -1");
    assertThat(rows(one, "SELECT nextval('turned')")).containsExactly("13");
    run(one, "ROLLBACK TO a");
    assertThat(rows(one, "SELECT nextval('turned')")).containsExactly("24");
    run(one, "COMMIT");
    assertThat(alternate("turned", 2)).containsExactly("34", "44");
  }

  @Test
  void nobodyDrawsBesideATransactionThatHasChangedAnIdentity() throws SQLException {
    run(one, "CREATE TABLE held (id int GENERATED ALWAYS AS IDENTITY)");
    run(two, "SET lock_timeout = '200ms'");
    for (String change : List.of("SET INCREMENT 2", "RESTART 7", "TYPE bigint")) {
      run(one, "BEGIN", "ALTER TABLE held ALTER id " + change, "INSERT INTO held DEFAULT VALUES");
      assertFails(two, "SELECT nextval('held_id_seq')", "55P03");
      run(one, "ROLLBACK");
    }
    run(two, "RESET lock_timeout");
    assertThat(alternate("held_id_seq", 1)).containsExactly("1");
    run(one, "ALTER TABLE held ALTER id RESTART 50, ALTER id SET INCREMENT 5");
    assertThat(alternate("held_id_seq", 2)).containsExactly("50", "55");
  }

  @Test
  void truncateRestartsForEveryNodeAndEveryUserOfTheSequence() throws SQLException {
    run(one, "CREATE TABLE emptied (id serial)");
    run(one, "CREATE TABLE borrower (id int DEFAULT nextval('emptied_id_seq'))");
    String insert = "INSERT INTO borrower DEFAULT VALUES RETURNING id";
    assertThat(rows(one, insert)).containsExactly("1");
    assertThat(alternate("emptied_id_seq", 2)).containsExactly("2", "3");
    run(two, "TRUNCATE emptied RESTART IDENTITY");
    assertThat(rows(one, insert)).containsExactly("1");
    assertThat(alternate("emptied_id_seq", 2)).containsExactly("2", "3");
  }

  @Test
  void bulkStatementsLeaveNoGap() throws Exception {
    run(one, "CREATE TABLE bulk (id serial PRIMARY KEY, n int)");
    run(one, "INSERT INTO bulk (n) SELECT generate_series(1, 5000)");
    run(two, "INSERT INTO bulk (n) VALUES (1), (2), (3), (4), (5)");
    one.unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY bulk (n) FROM STDIN", new StringReader("1\n".repeat(2500)));
    run(two, "INSERT INTO bulk (n) VALUES (1)");
    assertThat(rows(one, "SELECT count(*), max(id) FROM bulk")).containsExactly("7506|7506");
    assertThat(rows(one, "SELECT last_value FROM bulk_id_seq")).containsExactly("7506");
  }

  @Test
  void aCacheBelongsToItsSession() throws SQLException {
    run(one, "CREATE SEQUENCE cached CACHE 10");
    assertThat(alternate("cached", 4)).containsExactly("1", "11", "2", "12");
    run(one, "DISCARD SEQUENCES");
    assertFails(one, "SELECT currval('cached')", "55000");
    assertThat(alternate("cached", 1)).containsExactly("21");
  }

  @Test
  void concurrentSessionsGetDistinctAscendingValues() throws Exception {
    run(one, "CREATE SEQUENCE busy");
    List<Future<List<Long>>> sessions = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(6)) {
      for (int i = 0; i < 6; i++) {
        int node = i % 3;
        sessions.add(threads.submit(() -> takeBusy(node)));
      }
    }
    List<Long> all = new ArrayList<>();
    for (Future<List<Long>> session : sessions) {
      assertThat(session.get()).isSorted();
      all.addAll(session.get());
    }
    assertThat(all).doesNotHaveDuplicates();
  }

  private static List<Long> takeBusy(int node) throws SQLException {
    List<Long> values = new ArrayList<>();
    try (Connection connection = CLUSTER.connect(node)) {
      for (int i = 0; i < 10; i++) {
        // Three calls reserve four values, so every statement tries to return one.
        String row =
            rows(connection, "SELECT nextval('busy'), nextval('busy'), nextval('busy')").getFirst();
        for (String value : row.split("\\|", -1)) {
          values.add(Long.parseLong(value));
        }
      }
    }
    return values;
  }
}
