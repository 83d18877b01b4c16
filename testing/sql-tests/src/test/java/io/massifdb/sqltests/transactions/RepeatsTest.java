package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.Await;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// A transaction fails with 40001 only if something that its client has seen has changed. Most
/// transactions here copy a row without seeing it, and [#overtake] then changes that row.
class RepeatsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String COPY = "UPDATE t SET n = (SELECT n FROM t WHERE id = 1) WHERE id = 2";
  private static final String COPIED = "SELECT n FROM t WHERE id = 2";

  private Connection a;
  private Connection b;

  @BeforeAll
  static void create() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE t (id int PRIMARY KEY, n int)",
          "CREATE TABLE drawn (id serial, tag uuid DEFAULT gen_random_uuid(), body text)");
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    a = CLUSTER.connect(0);
    b = CLUSTER.connect(0);
    run(b, "DELETE FROM t; DELETE FROM drawn; INSERT INTO t VALUES (1, 0), (2, -1), (3, 0)");
    run(a, "SET speculative_locks = off");
  }

  @AfterEach
  void close() throws SQLException {
    a.close();
    b.close();
  }

  /// The read of row 2 pushes the other transaction's commit above the change of row 1.
  private void overtake() throws SQLException {
    run(b, "UPDATE t SET n = n + 1 WHERE id = 1", COPIED);
  }

  private void commitOvertaken() throws SQLException {
    run(a, COPY);
    overtake();
    run(a, "COMMIT");
    assertThat(rows(b, COPIED)).isEqualTo(rows(b, "SELECT n FROM t WHERE id = 1"));
  }

  private void assertCommitFails() throws SQLException {
    run(a, COPY);
    overtake();
    assertThat(state(() -> run(a, "COMMIT"))).isEqualTo("40001");
    assertThat(rows(a, COPIED)).containsExactly("-1");
  }

  private static String state(ThrowingCallable work) {
    SQLException error = catchThrowableOfType(SQLException.class, work);
    return error == null ? "no error" : error.getSQLState();
  }

  private static CompletableFuture<String> later(Connection connection, String sql) {
    return CompletableFuture.supplyAsync(
        () -> state(() -> run(connection, sql)), Thread.ofVirtual()::start);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended", "extended&prepareThreshold=1"})
  void whatTheClientHasNotSeenMayChange(String protocol) throws SQLException {
    a.close();
    a = CLUSTER.connect(0, "massif", "massif?preferQueryMode=" + protocol);
    for (int i = 0; i < 3; i++) {
      run(a, "BEGIN");
      try (PreparedStatement read =
          a.prepareStatement("SELECT n >= ? FROM t ORDER BY id LIMIT 1")) {
        read.setInt(1, 0);
        assertThat(read.execute()).isTrue();
      }
      commitOvertaken();
    }
  }

  @Test
  void whatItHasSeenMayNot() throws SQLException {
    run(a, "BEGIN", "SELECT n FROM t WHERE id = 1", COPY);
    overtake();
    SQLException error = catchThrowableOfType(SQLException.class, () -> run(a, "COMMIT"));
    assertThat(error.getSQLState()).isEqualTo("40001");
    assertThat(error.getMessage()).contains("(id)=(1)", "UPDATE t SET n = n +");
    assertThat(rows(a, COPIED)).containsExactly("-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET n = 5 WHERE id = 3 AND (SELECT n FROM t WHERE id = 1) = 0",
        "DO $$ BEGIN RAISE NOTICE '%', (SELECT n FROM t WHERE id = 1); END $$",
        "SELECT txid_current()",
        "SELECT pg_export_snapshot()",
        "SET repeat_transactions = off"
      })
  void countsNoticesAndIdentifiersAreSeenToo(String sql) throws SQLException {
    run(a, "BEGIN", sql);
    assertCommitFails();
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ"})
  void aStatementGoesOnAfterAConflict(String level) throws SQLException {
    run(a, "BEGIN ISOLATION LEVEL " + level, COPY);
    overtake();
    assertThat(rows(a, "UPDATE t SET n = n + 10 WHERE id = 1 RETURNING n")).containsExactly("11");
    run(a, "COMMIT");
    assertThat(rows(b, COPIED)).containsExactly("1");
  }

  @Test
  void onlyTheStatementIsRepeatedIfTheEarlierReadsHold() throws SQLException {
    run(a, "SET repeat_transactions = off", "BEGIN", "SELECT n FROM t WHERE id = 3");
    overtake();
    run(a, "UPDATE t SET n = n + (SELECT n FROM t WHERE abs(id) = 1) WHERE id = 1", "COMMIT");
    assertThat(rows(b, "SELECT n FROM t WHERE id = 1")).containsExactly("2");
  }

  @Test
  void aFailedRepeatLeavesAFailedBlockAndThePreparedStatements() throws SQLException {
    run(a, "PREPARE old AS SELECT 1", "BEGIN", "SELECT n FROM t WHERE id = 1", "SAVEPOINT s");
    run(a, "PREPARE new AS SELECT 2", "DEALLOCATE old");
    overtake();
    assertThat(state(() -> run(a, "UPDATE t SET n = 7 WHERE id = 1"))).isEqualTo("40001");
    assertThat(state(() -> run(a, "SELECT 1"))).isEqualTo("25P02");
    assertThat(state(() -> run(a, "ROLLBACK TO s"))).isEqualTo("40001");
    run(b, "SET lock_timeout = '5s'", "UPDATE t SET n = 8 WHERE id = 1");
    run(a, "ROLLBACK");
    assertThat(rows(a, "SELECT name FROM pg_prepared_statements WHERE from_sql"))
        .containsExactly("new");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "now()",
        "statement_timestamp()",
        "clock_timestamp()",
        "random()",
        "random(1, 1000000)",
        "gen_random_uuid()",
        "uuidv7()",
        "lo_create(0)",
        "nextval('drawn_id_seq')"
      })
  void drawnValuesStay(String value) throws SQLException {
    String columns = "id, tag, body, xmin, ctid";
    run(a, "BEGIN", "SELECT pg_sleep(0.005)");
    List<String> seen =
        rows(
            a,
            "INSERT INTO drawn (body) SELECT %s FROM generate_series(1, 3) RETURNING %s"
                .formatted(value, columns));
    run(a, "SELECT pg_sleep(0.005)");
    commitOvertaken();
    assertThat(rows(b, "SELECT " + columns + " FROM drawn ORDER BY id")).isEqualTo(seen);
  }

  @Test
  void theSessionIsAsItWasWhenTheTransactionBegan() throws SQLException {
    String before = rows(a, "SELECT nextval('drawn_id_seq')").getFirst();
    run(
        a,
        "BEGIN",
        "INSERT INTO drawn (id, body) VALUES (lastval(), current_setting('my.own', true) IS NULL)",
        "SELECT nextval('drawn_id_seq')",
        "SET my.own = 'x'",
        "SET application_name = 'repeated'",
        "SELECT setseed(0.5), random()");
    commitOvertaken();
    assertThat(rows(b, "SELECT id || ' ' || body FROM drawn")).containsExactly(before + " true");
    assertThat(a.unwrap(PGConnection.class).getParameterStatus("application_name"))
        .isEqualTo("repeated");
    run(b, "SELECT setseed(0.5), random()");
    assertThat(rows(a, "SELECT random()")).isEqualTo(rows(b, "SELECT random()"));
  }

  @Test
  void aRestartedSequenceGivesNoOldValue() throws SQLException {
    run(b, "CREATE SEQUENCE restarted START 10");
    run(a, "BEGIN", "SAVEPOINT s", "SELECT nextval('restarted')", "ROLLBACK TO s");
    run(b, "ALTER SEQUENCE restarted RESTART 1");
    assertCommitFails();
  }

  @Test
  void errorsCursorsCopyAndDdlAreRepeatedToo() throws Exception {
    run(a, "BEGIN", "CREATE TABLE made (n int UNIQUE)", "SAVEPOINT s");
    assertThat(state(() -> run(a, "INSERT INTO made VALUES (1), (1)"))).isEqualTo("23505");
    run(a, "ROLLBACK TO s", "DECLARE c CURSOR WITH HOLD FOR SELECT generate_series(1, 3)");
    run(a, "FETCH c");
    a.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY made FROM STDIN", new StringReader("7"));
    commitOvertaken();
    assertThat(rows(a, "FETCH c")).containsExactly("2");
    assertThat(rows(b, "TABLE made")).containsExactly("7");
  }

  @Test
  void aResultThatIsReadInPiecesGoesOn() throws SQLException {
    a.setAutoCommit(false);
    run(a, COPY);
    try (Statement statement = a.createStatement()) {
      statement.setFetchSize(2_000);
      ResultSet many =
          statement.executeQuery("SELECT g, md5(g::text) FROM generate_series(1, 5000) g");
      overtake();
      run(a, "UPDATE t SET n = n WHERE id = 1");
      int count = 0;
      while (many.next()) {
        assertThat(many.getInt(1)).isEqualTo(++count);
      }
      assertThat(count).isEqualTo(5_000);
    }
    a.commit();
    assertThat(rows(b, COPIED)).containsExactly("1");
  }

  @Test
  void aChainedTransactionIsRepeatedWithItsModes() throws SQLException {
    run(a, "BEGIN ISOLATION LEVEL REPEATABLE READ", "UPDATE t SET n = n + 1 WHERE id = 3");
    run(a, "COMMIT AND CHAIN", COPY);
    overtake();
    run(a, "UPDATE t SET n = n WHERE id = 1");
    assertThat(rows(a, "SHOW transaction_isolation")).containsExactly("repeatable read");
    run(a, "COMMIT");
    assertThat(rows(b, "SELECT n FROM t ORDER BY id")).containsExactly("1", "1", "1");
  }

  @Test
  void aTransactionBeyondTheBoundsIsNotRepeated() throws SQLException {
    run(a, "BEGIN", "SELECT repeat('x', 1 << 20) FROM generate_series(1, 17)");
    assertCommitFails();
    run(a, "BEGIN", "SELECT length('" + "x".repeat(17 << 20) + "')");
    assertCommitFails();
    run(a, "BEGIN", "SELECT count(random()) FROM generate_series(1, 1100000)");
    assertCommitFails();
  }

  @Test
  void hotRowsEndWithoutARetryLoop() throws Exception {
    int clients = 6;
    int each = 15;
    Callable<Integer> client =
        () -> {
          try (Connection own = CLUSTER.connect(0)) {
            for (int i = 0; i < each; i++) {
              run(
                  own,
                  "BEGIN",
                  "INSERT INTO drawn (body) SELECT n FROM t WHERE id = 1 RETURNING id");
              run(own, "UPDATE t SET n = n + 1 WHERE abs(id) = 1", "COMMIT");
            }
          }
          return each;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      for (Future<Integer> done : threads.invokeAll(Collections.nCopies(clients, client))) {
        done.get();
      }
    }
    assertThat(rows(b, "SELECT count(DISTINCT body) FROM drawn"))
        .containsExactly(Integer.toString(clients * each));
  }

  @Test
  void statisticsCountARetryAndNoError() throws SQLException {
    String counts =
        "SELECT sum(retries) || ' ' || sum(errors) FROM massif_internal.massif_statements"
            + " WHERE query = 'COMMIT'";
    run(b, "SELECT pg_stat_statements_reset()");
    run(a, "BEGIN", "SELECT n FROM t WHERE id = 1");
    assertCommitFails();
    assertThat(rows(b, counts)).containsExactly("0 1");
    run(a, "BEGIN");
    commitOvertaken();
    assertThat(rows(b, counts)).containsExactly("1 1");
  }

  // ---- effects outside the transaction

  @Test
  void aSessionsLockIsTakenOnce() throws SQLException {
    run(a, "BEGIN", "SELECT pg_advisory_lock(1), pg_advisory_lock(2), pg_advisory_unlock(2)");
    commitOvertaken();
    assertThat(rows(a, "SELECT pg_advisory_unlock(1)::int + pg_advisory_unlock(1)::int"))
        .containsExactly("1");
  }

  @Test
  void aLastingCallThatTheRepeatLeavesOutFailsIt() throws SQLException {
    run(
        a,
        "BEGIN",
        "DO $$ BEGIN PERFORM pg_advisory_lock(1) FROM t WHERE id = 1 AND n = 0; END $$");
    assertCommitFails();
  }

  @Test
  void aSequenceIsSetOnce() throws SQLException {
    run(a, "BEGIN", "SELECT setval('drawn_id_seq', 1000)");
    run(b, "SELECT nextval('drawn_id_seq')");
    commitOvertaken();
    assertThat(rows(b, "SELECT nextval('drawn_id_seq')")).containsExactly("1002");
  }

  @Test
  void aCursorOfAnEarlierTransactionRulesOutARepeat() throws SQLException {
    run(a, "DECLARE c CURSOR WITH HOLD FOR SELECT generate_series(1, 3)", "BEGIN", "MOVE c");
    assertCommitFails();
    assertThat(rows(a, "FETCH c")).containsExactly("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT pg_advisory_xact_lock(5)", "LOCK TABLE drawn"})
  void nobodyGetsTheTransactionsLockInBetween(String lock) throws Exception {
    run(a, "BEGIN", lock);
    try (Connection c = CLUSTER.connect(0)) {
      String copied = "INSERT INTO drawn (body) " + COPIED;
      run(c, "BEGIN ISOLATION LEVEL READ COMMITTED");
      CompletableFuture<String> waiter = later(c, lock + ";" + copied + "; COMMIT");
      TestCluster.awaitLockWait(b, waiter);
      commitOvertaken();
      assertThat(waiter.get()).isEqualTo("no error");
      assertThat(rows(b, "SELECT body FROM drawn")).containsExactly("1");
    }
  }

  @Test
  void aJobStaysLockedWhileALaterStatementIsRepeated() throws Exception {
    run(a, "BEGIN", "SELECT n FROM t WHERE id = 3 FOR UPDATE", COPY);
    try (Connection c = CLUSTER.connect(0)) {
      CompletableFuture<String> waiter = later(c, "UPDATE t SET n = 9 WHERE id = 3");
      TestCluster.awaitLockWait(b, waiter);
      overtake();
      run(a, "UPDATE t SET n = n WHERE id = 1");
      assertThat(waiter).isNotDone();
      run(a, "COMMIT");
      assertThat(waiter.get()).isEqualTo("no error");
    }
  }

  @Test
  void aNoticeAndANotificationComeOnce() throws SQLException {
    run(b, "LISTEN repeats");
    run(a, "BEGIN", "DO $$ BEGIN RAISE NOTICE 'once'; END $$", "NOTIFY repeats", COPY);
    overtake();
    try (Statement commit = a.createStatement()) {
      commit.execute("COMMIT");
      assertThat((Throwable) commit.getWarnings()).isNull();
    }
    assertThat(b.unwrap(PGConnection.class).getNotifications(10_000)).hasSize(1);
  }

  @Test
  void aStatementThatReportsItsProgressSendsOnlyTheNewNotices() throws Exception {
    run(b, "BEGIN", "UPDATE t SET n = 5 WHERE id = 1");
    try (Connection c = CLUSTER.connect(0);
        Statement statement = a.createStatement()) {
      String block =
          "DO $$ BEGIN RAISE NOTICE 'start'; RAISE NOTICE '%', (SELECT n FROM t WHERE id = 1);"
              + " UPDATE t SET n = n + 1 WHERE id = 1; END $$";
      CompletableFuture<String> running =
          CompletableFuture.supplyAsync(() -> state(() -> statement.execute(block)));
      TestCluster.awaitLockWait(c, running);
      run(b, "COMMIT");
      assertThat(running.get()).isEqualTo("no error");
      List<String> notices = new ArrayList<>();
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        notices.add(it.getMessage());
      }
      assertThat(notices).containsExactly("start", "0", "5");
    }
  }

  // ---- timeouts and cancellation

  /// Takes a minute once row 1 has changed.
  private static final String SLOW_AGAIN =
      "DO $$ BEGIN PERFORM pg_sleep(60 * n) FROM t WHERE id = 1; END $$";

  @Test
  void aRepeatHasTheTimeoutOfTheStatementThatMetTheConflict() throws SQLException {
    run(a, "BEGIN", SLOW_AGAIN, "SET LOCAL statement_timeout = '1s'", COPY);
    overtake();
    long began = System.nanoTime();
    assertThat(state(() -> run(a, "COMMIT"))).isEqualTo("57014");
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(30));
    assertThat(rows(a, COPIED)).containsExactly("-1");
  }

  @Test
  void aRepeatCanBeCancelled() throws Exception {
    run(a, "BEGIN", SLOW_AGAIN, COPY);
    overtake();
    CompletableFuture<String> update = later(a, "UPDATE t SET n = n WHERE id = 1");
    Await.eventually(
        () -> assertThat(rows(b, "SELECT wait_event FROM pg_stat_activity")).contains("PgSleep"));
    a.unwrap(PGConnection.class).cancelQuery();
    assertThat(update.get()).isEqualTo("57014");
    assertThat(state(() -> run(a, "SELECT 1"))).isEqualTo("25P02");
    run(a, "ROLLBACK");
    assertThat(rows(a, COPIED)).containsExactly("-1");
  }

  @Test
  void aStatementThatWasCancelledDoesNotRunAgain() throws SQLException {
    run(a, "BEGIN", "SAVEPOINT s", "SET statement_timeout = 20");
    assertThat(state(() -> run(a, "SELECT pg_sleep(60)"))).isEqualTo("57014");
    run(a, "ROLLBACK TO s");
    assertCommitFails();
  }

  // ---- deadlocks

  /// Makes `a` the victim, since it is the younger, and has `b` go on with the statement.
  private String deadlock(String begin, String lock, String then) throws Exception {
    run(b, "BEGIN", "UPDATE t SET n = n + 1 WHERE id = 1");
    run(a, begin, lock);
    try (Connection c = CLUSTER.connect(0)) {
      CompletableFuture<String> other = later(b, "UPDATE t SET n = n + 1 WHERE id = 3;" + then);
      TestCluster.awaitLockWait(c, other);
      String state = state(() -> run(a, "UPDATE t SET n = n + 10 WHERE id = 1"));
      assertThat(other.get()).isEqualTo("no error");
      return state;
    }
  }

  private static final String WRITE = "UPDATE t SET n = n + 10 WHERE id = 3";

  @Test
  void theVictimGoesOnIfTheOtherEndsSoon() throws Exception {
    assertThat(deadlock("BEGIN", WRITE, "COMMIT")).isEqualTo("no error");
    run(a, "COMMIT");
    assertThat(rows(b, "SELECT n FROM t WHERE id <> 2")).containsExactly("11", "11");
  }

  @Test
  void andIsToldIfItDoesNot() throws Exception {
    assertThat(deadlock("BEGIN", WRITE, "SELECT 1")).isEqualTo("40P01");
  }

  @Test
  void aLockThatAQueryHasTakenIsNotGivenUpUnnoticed() throws Exception {
    assertThat(deadlock("BEGIN", "SELECT FROM t WHERE id = 3 FOR UPDATE", "COMMIT"))
        .isEqualTo("40P01");
  }

  @Test
  void readCommittedIsAsInPostgresql() throws Exception {
    assertThat(deadlock("BEGIN ISOLATION LEVEL READ COMMITTED", WRITE, "COMMIT"))
        .isEqualTo("40P01");
  }

  // ---- tokens

  private String status(String token) throws SQLException {
    return rows(b, "SELECT massif_transaction_status('" + token + "')").getFirst();
  }

  private String beginWithToken() throws SQLException {
    run(a, "BEGIN", "INSERT INTO drawn DEFAULT VALUES");
    return rows(a, "SHOW massif.transaction_token").getFirst();
  }

  @Test
  void theFirstTokenNamesTheCommitOfTheRepeat() throws SQLException {
    String token = beginWithToken();
    commitOvertaken();
    assertThat(status(token)).isEqualTo("committed");
  }

  @Test
  void alsoInTwoPhases() throws SQLException {
    String token = beginWithToken();
    run(a, COPY);
    overtake();
    run(a, "PREPARE TRANSACTION 'repeated'", "COMMIT PREPARED 'repeated'");
    assertThat(rows(b, COPIED)).containsExactly("1");
    assertThat(status(token)).isEqualTo("committed");
  }

  @Test
  void anAnswerOfAbortedStopsAllRepeats() throws SQLException {
    String token = beginWithToken();
    assertThat(status(token)).isEqualTo("aborted");
    assertCommitFails();
    assertThat(status(token)).isEqualTo("aborted");
    assertThat(rows(b, "TABLE drawn")).isEmpty();
  }
}
