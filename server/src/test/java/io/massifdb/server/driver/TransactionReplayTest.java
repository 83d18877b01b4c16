package io.massifdb.server.driver;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.server.Relay;
import io.massifdb.server.TestNodes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// The session of a transaction breaks, and a rival commits before it is replayed.
@Tag("slow")
class TransactionReplayTest {
  private static TestNodes nodes;
  private static Relay host;
  private static Connection rival;
  private Connection c;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    nodes = new TestNodes(directory, 1).behindRelays().found();
    host = nodes.relayTo(1);
    rival = DriverManager.getConnection(nodes.pinned(1));
    run(rival, "CREATE TABLE t (k int PRIMARY KEY, v int)");
    run(rival, "CREATE TABLE log (id serial PRIMARY KEY, data bytea, tags text[])");
  }

  @BeforeEach
  void fill() throws SQLException {
    run(rival, "DELETE FROM log; DELETE FROM t; INSERT INTO t SELECT generate_series(1, 5), 0");
    c = connect("");
  }

  @AfterEach
  void close() throws SQLException {
    c.close();
  }

  @AfterAll
  static void stop() throws Exception {
    rival.close();
    nodes.close();
  }

  private static String url() {
    return "jdbc:massif://" + host.address() + "/massif?massif.discover=false";
  }

  /// Ends every session without a word, as the death of its node would.
  private static void breakSessions() {
    try {
      host.leadTo(nodes.sql(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Connection connect(String properties) throws SQLException {
    Connection connection = DriverManager.getConnection(url() + "&massif.replay=true" + properties);
    connection.setAutoCommit(false);
    return connection;
  }

  /// The transaction reads row 5 and loses its session. The rival changes that row, and the
  /// transaction goes on to write it.
  private static void meetRival(Connection connection) throws SQLException {
    assertThat(ask(connection, "SELECT v >= 0 FROM t WHERE k = 5")).isEqualTo("t");
    breakSessions();
    run(rival, "UPDATE t SET v = v + 10 WHERE k = 5");
    run(connection, "UPDATE t SET v = v + 1 WHERE k = 5");
  }

  private static String values() throws SQLException {
    return ask(rival, "SELECT string_agg(v::text, ' ' ORDER BY k) FROM t");
  }

  private static void refused(ThrowingCallable call, String reason) {
    SQLException e = catchThrowableOfType(SQLException.class, call);
    assertThat((Throwable) e).as("a loss").isNotNull();
    assertThat(e.getSQLState()).isEqualTo("08006");
    assertThat(e.getSuppressed()).anySatisfy(it -> assertThat(it).hasMessageContaining(reason));
  }

  private void refusedAtRival(String reason) throws SQLException {
    refused(() -> meetRival(c), reason);
    c.rollback();
  }

  @Test
  void itIsOffUnlessAskedFor() throws SQLException {
    try (Connection plain = DriverManager.getConnection(url())) {
      plain.setAutoCommit(false);
      assertThatThrownBy(() -> meetRival(plain)).hasFieldOrPropertyWithValue("SQLState", "08006");
    }
    assertThatThrownBy(() -> connect("&autosave=always")).hasMessageContaining("autosave");
  }

  @Test
  void eachWriteHappensOnce() throws SQLException {
    for (int i = 0; i < 2; i++) {
      run(c, "UPDATE t SET v = v + 1 WHERE k = 1");
      meetRival(c);
      c.commit();
    }
    assertThat(values()).isEqualTo("2 0 0 0 22");
  }

  @Test
  void aCommitThatDidNotArriveIsReplayedOrPassedOn() throws SQLException {
    changeWhatWasRead("SELECT v >= 0 FROM t WHERE k = 2");
    c.commit();
    assertThat(values()).isEqualTo("1 10 0 0 0");
    changeWhatWasRead("SELECT v FROM t WHERE k = 2");
    refused(c::commit, "what it had read has changed");
    c.commit(); // Nothing of the replay is left to commit.
    assertThat(values()).isEqualTo("1 20 0 0 0");
  }

  private void changeWhatWasRead(String read) throws SQLException {
    ask(c, read);
    run(c, "UPDATE t SET v = v + 1 WHERE k = 1");
    breakSessions();
    run(rival, "UPDATE t SET v = v + 10 WHERE k = 2");
  }

  @Test
  void aCommitWhoseAnswerWasLostIsNotReplayed() throws SQLException {
    run(c, "UPDATE t SET v = v + 1 WHERE k = 1");
    host.loseAnswerTo("COMMIT");
    c.commit();
    assertThat(values()).isEqualTo("1 0 0 0 0");
  }

  @Test
  void aStatementWhoseFirstRunMayHaveLastedIsNotSentAgain() throws SQLException {
    ask(c, "SELECT 1");
    host.loseAnswerTo("setval");
    refused(() -> ask(c, "SELECT setval('log_id_seq', 1000)"), "may have had an effect");
  }

  @Test
  void aConflictIsLeftToTheServer() throws SQLException {
    ask(c, "SELECT v FROM t WHERE k = 5");
    run(rival, "UPDATE t SET v = 1 WHERE k = 5");
    assertThatThrownBy(() -> run(c, "UPDATE t SET v = 2 WHERE k = 5"))
        .hasFieldOrPropertyWithValue("SQLState", "40001")
        .hasNoSuppressedExceptions();
  }

  @Test
  void aChangedRowLeavesTheTransactionAborted() throws SQLException {
    run(c, "UPDATE t SET v = 1 WHERE k = 1");
    ask(c, "SELECT v FROM t WHERE k = 5");
    refused(() -> meetRival(c), "what it had read has changed");
    assertThatThrownBy(() -> run(c, "SELECT 1")).hasFieldOrPropertyWithValue("SQLState", "08006");
    c.rollback();
    assertThat(values()).isEqualTo("0 0 0 0 10");
  }

  @Test
  void anOpenResultGoesOnWithTheNewRows() throws SQLException {
    for (int fetchSize : new int[] {0, 2}) {
      run(rival, "UPDATE t SET v = 0");
      try (Statement s = c.createStatement()) {
        s.setFetchSize(fetchSize);
        ResultSet rows = s.executeQuery("SELECT k, v FROM t ORDER BY k");
        assertThat(rows.next()).isTrue();
        meetRival(c);
        StringBuilder rest = new StringBuilder();
        do {
          rest.append(rows.getInt(1)).append('=').append(rows.getInt(2)).append(' ');
        } while (rows.next());
        assertThat(rest).hasToString("1=0 2=0 3=0 4=0 5=10 ");
      }
      c.commit();
    }
  }

  @Test
  void theAbsenceOfRowsIsComparedToo() throws SQLException {
    try (Statement s = c.createStatement()) {
      assertThat(s.executeQuery("SELECT k FROM t WHERE v = 10").next()).isFalse();
      refusedAtRival("has changed");
      assertThat(s.executeQuery("SELECT k FROM t WHERE v = 20").isBeforeFirst()).isFalse();
      refusedAtRival("has changed");
    }
  }

  @Test
  void updateCountsAreCompared() throws SQLException {
    try (Statement s = c.createStatement()) {
      String insert = "INSERT INTO log (data) SELECT NULL FROM t WHERE v = ";
      assertThat(s.executeUpdate(insert + 10)).isZero();
      refusedAtRival("has changed");
      s.execute(insert + 20);
      assertThat(s.getUpdateCount()).isZero();
      refusedAtRival("has changed");
    }
  }

  @Test
  void generatedKeysCountOnceTheyAreRead() throws SQLException {
    try (PreparedStatement insert =
        c.prepareStatement("INSERT INTO log DEFAULT VALUES", new String[] {"id"})) {
      insert.executeUpdate();
      meetRival(c);
      ResultSet keys = insert.getGeneratedKeys();
      assertThat(keys.next()).isTrue();
      assertThat(keys.getString(1)).isEqualTo(ask(c, "SELECT id FROM log"));
      c.commit();
      insert.executeUpdate();
      assertThat(insert.getGeneratedKeys().next()).isTrue();
      refusedAtRival("has changed");
    }
  }

  @Test
  void batchesAndSavepointsAreRepeatedWithTheValuesOfTheirTime() throws SQLException {
    try (PreparedStatement insert =
            c.prepareStatement("INSERT INTO log (data, tags) VALUES (?, ?)");
        Statement last = c.createStatement()) {
      byte[] reused = new byte[1];
      for (byte i = 1; i <= 2; i++) {
        reused[0] = i;
        Array tags = c.createArrayOf("text", new String[] {"t" + i});
        insert.setBytes(1, reused);
        insert.setArray(2, tags);
        insert.addBatch();
        tags.free();
      }
      insert.executeBatch();
      Savepoint before = c.setSavepoint();
      run(c, "DELETE FROM log");
      c.rollback(before);
      ask(c, "SELECT v >= 0 FROM t WHERE k = 5");
      breakSessions();
      run(rival, "UPDATE t SET v = 10 WHERE k = 5");
      last.addBatch("UPDATE t SET v = v + 1 WHERE k = 4");
      last.addBatch("UPDATE t SET v = v + 1 WHERE k = 5");
      assertThat(last.executeBatch()).containsExactly(1, 1);
      c.releaseSavepoint(before);
      c.commit();
    }
    assertThat(values()).isEqualTo("0 0 0 1 11");
    assertThat(ask(rival, "SELECT string_agg(data::text || tags::text, ' ' ORDER BY id) FROM log"))
        .isEqualTo("\\x01{t1} \\x02{t2}");
  }

  @Test
  void textAndBinaryTransferCompareEqual() throws SQLException {
    String all =
        """
        SELECT 1::int2, 2::int8, 1::float4, 1e20::float8, 1.50, 1e-9::numeric, true, 'ab'::bytea,
          date '2026-01-02', time '10:00:00.123456', timetz '10:00+02',
          timestamp '2026-01-02 03:04:05.6', timestamptz '2026-01-02 03:04:05+00',
          '00000000-0000-0000-0000-000000000001'::uuid, ARRAY[1, 2], ARRAY['a b', NULL],
          ARRAY[1.5::float8], NULL::int, '{"a": 1}'::jsonb\
        """;
    try (PreparedStatement query = c.prepareStatement(all)) {
      for (int i = 0; i < 4; i++) { // PgJDBC changes over at the sixth execution.
        assertThat(query.executeQuery().next()).isTrue();
      }
      meetRival(c);
      c.commit();
    }
    assertThat(values()).isEqualTo("0 0 0 0 11");
  }

  @Test
  void whatCannotBeRepeatedIsPassedOnForThatTransactionOnly() throws SQLException {
    try (PreparedStatement insert = c.prepareStatement("INSERT INTO log (data) VALUES (?)")) {
      insert.setBinaryStream(1, new ByteArrayInputStream(new byte[3]));
      insert.executeUpdate();
    }
    refusedAtRival("stream parameter");
    c.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY)
        .executeQuery("SELECT 1");
    refusedAtRival("scrollable");
    c.getMetaData().getSchemas().close();
    refusedAtRival("DatabaseMetaData");
    Savepoint before = c.setSavepoint("before");
    assertThatThrownBy(() -> run(c, "SELECT 1/0")).isInstanceOf(SQLException.class);
    c.rollback(before);
    refusedAtRival("statements failed");
    run(c, "UPDATE t SET v = v + 1 WHERE k = 1; COMMIT; BEGIN");
    refusedAtRival("may commit");
    run(c, "DO $$ BEGIN PERFORM pg_advisory_lock(1), pg_advisory_unlock(1); END $$");
    refusedAtRival("a rollback does not undo");

    run(c, "SELECT FROM t WHERE k = 3 FOR UPDATE");
    refusedAtRival("has taken locks");
    meetRival(c);
    c.commit();
    assertThat(values()).isEqualTo("1 0 0 0 81");
  }

  @Test
  void anUnwrappedConnectionIsNeverReplayed() throws SQLException {
    assertThat(c.unwrap(PGConnection.class)).isNotNull();
    c.commit();
    refusedAtRival("unwrapped");
  }

  @Test
  void noUpdateIsLostOrDoubledWhereverTheSessionBreaks() throws SQLException {
    List<String> statements =
        List.of(
            "SELECT v FROM t WHERE k = 5",
            "UPDATE t SET v = v + 1 WHERE k = 2",
            "UPDATE t SET v = v + 1 WHERE k = 1");
    for (int before = 0; before <= statements.size(); before++) {
      for (int i = 0; i < statements.size(); i++) {
        if (i == before) {
          breakSessions();
        }
        run(c, statements.get(i));
      }
      if (before == statements.size()) {
        breakSessions();
      }
      c.commit();
    }
    assertThat(values()).isEqualTo("4 4 0 0 0");
  }

  @Test
  void memoryAndAttemptsAreBounded() throws SQLException {
    try (Connection small = connect("&massif.replayBytes=10000");
        Connection impatient = connect("&massif.replayAttempts=1")) {
      run(small, "SELECT '" + "x".repeat(10_000) + "'");
      refused(() -> meetRival(small), "massif.replayBytes");
      small.rollback();
      assertThat(ask(impatient, "SELECT v >= 0 FROM t WHERE k = 4")).isEqualTo("t");
      meetRival(impatient);
      breakSessions();
      refused(() -> run(impatient, "UPDATE t SET v = 2 WHERE k = 4"), "replayed 1 times");
    }
  }
}
