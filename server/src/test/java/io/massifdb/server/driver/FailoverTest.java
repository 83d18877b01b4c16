package io.massifdb.server.driver;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.nodeOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.jdbc.MassifDataSource;
import io.massifdb.jdbc.TransactionRunner;
import io.massifdb.server.Relay;
import io.massifdb.server.Sql;
import io.massifdb.server.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A URL of two hosts, without discovery; sessions break and one host dies under the driver.
@Tag("slow")
class FailoverTest {
  private static TestNodes nodes;
  private List<Relay> hosts;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    nodes = new TestNodes(directory, 2).behindRelays().found();
    try (Connection c = DriverManager.getConnection(nodes.pinned(1));
        Statement s = c.createStatement()) {
      s.execute("create table t (a int primary key, b text)");
      s.execute("insert into t select i, 'row ' || i from generate_series(1, 10) i");
    }
  }

  @BeforeEach
  void everyHostCountsAsUp() throws IOException {
    hosts = List.of(nodes.relayTo(1), nodes.relayTo(2));
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  private String both() {
    return "jdbc:massif://" + hosts.get(0).address() + "," + hosts.get(1).address() + "/massif";
  }

  private Connection connect() throws SQLException {
    return connect("");
  }

  private Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(
        both() + "?massif.connectionsTogether=1&massif.discover=false" + properties);
  }

  /// Ends every session without a word, as the death of its node would.
  private void terminate() {
    try {
      hosts.get(0).leadTo(nodes.sql(1));
      hosts.get(1).leadTo(nodes.sql(2));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aReadMovesAndTheSessionIsTheSame() throws SQLException {
    try (Connection c = connect()) {
      c.setSchema("pg_catalog");
      c.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      c.setReadOnly(true);
      try (Statement s = c.createStatement()) {
        s.execute("SET extra_float_digits = 2");
      }
      int before = nodeOf(c);
      terminate();
      assertThat(ask(c, "select a from public.t where a = 7")).isEqualTo("7");
      assertThat(nodeOf(c)).isNotEqualTo(before);
      assertThat(ask(c, "show search_path")).isEqualTo("pg_catalog");
      assertThat(ask(c, "show extra_float_digits")).isEqualTo("2");
      assertThat(c.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
      assertThat(c.isReadOnly()).isTrue();
    }
  }

  @Test
  void aPreparedStatementIsPreparedAgainWithItsParameters() throws SQLException {
    try (Connection c = connect();
        PreparedStatement s = c.prepareStatement("select b from t where a = ?")) {
      s.setInt(1, 3);
      for (int i = 0; i < 7; i++) {
        try (ResultSet rows = s.executeQuery()) {
          assertThat(rows.next()).isTrue();
        }
      }
      terminate();
      try (ResultSet rows = s.executeQuery()) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getString(1)).isEqualTo("row 3");
        assertThat(rows.getStatement()).isSameAs(s);
        assertThat(s.getConnection()).isSameAs(c);
      }
    }
  }

  @Test
  void anAutocommitWriteInFlightIsNeverRepeated() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      String write =
          "update t set b = b || '!' where a = 5 and pg_terminate_backend(pg_backend_pid())"
              + " and pg_sleep(5)::text is not null";
      assertThatThrownBy(() -> s.executeUpdate(write))
          .isInstanceOf(SQLException.class)
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08007"));
      assertThat(s.executeUpdate("update t set b = b where a = 5")).isEqualTo(1);
    }
  }

  @Test
  void aQueryIsRepeatedOnlyIfItsFunctionsCannotWrite() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      s.execute(
          """
          create function "Touch"(key int) returns int language sql
            as 'update t set b = b where a = key returning a';
          create function look(key int) returns text stable language sql
            as 'select b from t where a = key'
          """);
      terminate();
      assertThat(ask(c, "select upper(look(7))")).isEqualTo("ROW 7");
      terminate();
      assertThatThrownBy(() -> ask(c, "select public.\"Touch\" (7)"))
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08007"));
      assertThat(ask(c, "select \"Touch\"(7)")).isEqualTo("7");
    }
  }

  @Test
  void theFirstStatementOfATransactionMoves() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      c.setAutoCommit(false);
      terminate();
      assertThat(s.executeUpdate("update t set b = b where a = 5")).isEqualTo(1);
      c.commit();
    }
  }

  @Test
  void aTransactionIsLostUntilRollback() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      c.setAutoCommit(false);
      s.executeUpdate("update t set b = 'lost' where a = 6");
      terminate();
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> s.executeUpdate("update t set b = 'more' where a = 7"))
            .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08006"));
      }
      assertThat(c.isValid(1)).isFalse();
      c.rollback();
      assertThat(c.getAutoCommit()).isFalse();
      assertThat(ask(c, "select b from t where a = 6")).isEqualTo("row 6");
      c.rollback();
    }
  }

  @Test
  void theOutcomeOfACommitInFlightIsAsked() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      c.setAutoCommit(false);
      s.executeUpdate("update t set b = 'lost' where a = 8");
      terminate();
      assertThatThrownBy(c::commit)
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08006"));
      assertThat(ask(c, "select b from t where a = 8")).isEqualTo("row 8");
    }
  }

  @Test
  void aReplayRepeatsNothingFromBeforeALostCommit() throws SQLException {
    try (Connection c = connect("&massif.replay=true");
        Connection rival = DriverManager.getConnection(nodes.pinned(1))) {
      c.setAutoCommit(false);
      Sql.run(c, "update t set b = 'lost' where a = 1");
      Sql.run(c, "select from t where a = 1 for update"); // rules out the replay of this one
      terminate();
      assertThatThrownBy(c::commit).isInstanceOf(SQLException.class);
      ask(c, "select b is null from t where a = 2");
      Sql.run(rival, "update t set b = b || '*' where a = 2");
      terminate();
      Sql.run(c, "update t set b = b || '+' where a = 2");
      c.commit();
      assertThat(ask(c, "select string_agg(b, ',' order by a) from t where a <= 2"))
          .isEqualTo("row 1,row 2*+");
    }
  }

  @Test
  void aSilentHostIsNotWaitedFor() throws Exception {
    hosts.get(0).leadTo(Relay.SILENCE);
    try (Connection c = connect("&massif.loadBalance=false&sslmode=disable")) {
      assertThat(nodeOf(c)).isEqualTo(2);
    }
  }

  @Test
  void aCommitInFlightIsUnknownIfNobodyIsAsked() throws SQLException {
    try (Connection c = connect("&massif.askFate=false");
        Statement s = c.createStatement()) {
      c.setAutoCommit(false);
      s.executeUpdate("update t set b = b where a = 6");
      terminate();
      assertThatThrownBy(c::commit)
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08007"));
      assertThat(ask(c, "select count(*) from t")).isEqualTo("10");
    }
  }

  @Test
  void aSessionWithATemporaryTableDoesNotMove() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      s.execute("create temp table own (a int)");
      terminate();
      assertThatThrownBy(() -> ask(c, "select 1"))
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08006"));
      assertThat(c.isValid(1)).isFalse();
    }
  }

  @Test
  void metadataMovesAndNamesOurUrl() throws SQLException {
    try (Connection c = connect()) {
      terminate();
      try (ResultSet rows = c.getMetaData().getTables(null, "public", "t", null)) {
        assertThat(rows.next()).isTrue();
      }
      assertThat(c.getMetaData().getURL()).isEqualTo(both());
      assertThat(c.getMetaData().getConnection()).isSameAs(c);
      assertThat(c.getMetaData().getDatabaseProductName()).isEqualTo("PostgreSQL");
    }
  }

  @Test
  void aPoolSurvivesTheDeathOfAHost() throws Exception {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(both() + "?massif.connectionsTogether=1&massif.discover=false");
    config.setMaximumPoolSize(4);
    config.setMinimumIdle(4);
    config.setConnectionTimeout(10_000);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      spread(pool);
      hosts.get(0).close();
      spread(pool);
    }
  }

  private static void spread(HikariDataSource pool) throws SQLException {
    try (Connection a = pool.getConnection();
        Connection b = pool.getConnection();
        Connection c = pool.getConnection();
        Connection d = pool.getConnection()) {
      for (Connection one : List.of(a, b, c, d)) {
        assertThat(ask(one, "select count(*) from t")).isEqualTo("10");
      }
    }
  }

  @Test
  void connectionsAreSpreadOverTheHosts() throws SQLException {
    try (Connection a = connect();
        Connection b = connect()) {
      assertThat(nodeOf(a)).isNotEqualTo(nodeOf(b));
    }
  }

  @Test
  void aConflictIsRunAgain() throws SQLException {
    MassifDataSource source = new MassifDataSource(nodes.pinned(2));
    AtomicInteger attempts = new AtomicInteger();
    int rows =
        TransactionRunner.run(
            source,
            connection -> {
              connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
              String before = ask(connection, "select b from t where a = 9");
              if (attempts.incrementAndGet() == 1) {
                TransactionRunner.execute(source, rival -> update(rival, "b || '*'"));
              }
              assertThat(before).isNotNull();
              return update(connection, "b || '+'");
            });
    assertThat(rows).isEqualTo(1);
    assertThat(attempts).hasValue(2);
    try (Connection c = source.getConnection()) {
      assertThat(ask(c, "select b from t where a = 9")).isEqualTo("row 9*+");
    }
  }

  @Test
  void workThatSwallowsAnErrorDoesNotPassForCommitted() {
    MassifDataSource source = new MassifDataSource(nodes.pinned(2));
    assertThatThrownBy(() ->
            TransactionRunner.execute(
                source,
                connection -> {
                  update(connection, "'lost'");
                  assertThatThrownBy(() -> ask(connection, "select 1 / 0"))
                      .hasMessageContaining("division by zero");
                }))
        .hasFieldOrPropertyWithValue("SQLState", "25P02");
  }

  /// HikariCP closes the connection after 0A000, so the runner's rollback fails.
  @Test
  void theRunnerReportsAnUnsupportedFeatureThroughAPool() {
    String sql = "CREATE RULE r AS ON DELETE TO t DO NOTHING";
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(nodes.pinned(2));
      pool.setMaximumPoolSize(1);
      assertThatThrownBy(() -> TransactionRunner.execute(pool, c -> ask(c, sql)))
          .hasFieldOrPropertyWithValue("SQLState", "0A000")
          .hasMessageContaining("CREATE RULE is not supported");
    }
  }

  private static int update(Connection c, String value) throws SQLException {
    try (Statement s = c.createStatement()) {
      return s.executeUpdate("update t set b = " + value + " where a = 9");
    }
  }

  @Test
  void anErrorOfTheServerPassesUnchanged() throws SQLException {
    try (Connection c = connect();
        Statement s = c.createStatement()) {
      assertThatThrownBy(() -> s.execute("selec 1"))
          .isInstanceOf(org.postgresql.util.PSQLException.class)
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("42601"));
      assertThatThrownBy(() -> DriverManager.getConnection(both() + "_missing"))
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("3D000"));
    }
  }
}
