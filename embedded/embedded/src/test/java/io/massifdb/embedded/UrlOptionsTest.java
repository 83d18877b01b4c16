package io.massifdb.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class UrlOptionsTest {
  private static final String MEM = "jdbc:massif:embedded:mem:";

  @Test
  void aDatabaseOutlivesItsLastConnectionOnlyIfAsked() throws SQLException {
    String count = "SELECT count(*) FROM pg_tables WHERE tablename = 't'";
    assertThat(query(MEM + "kept", "CREATE TABLE t (a int)", count)).isEqualTo("1");
    assertThat(query(MEM + "kept?keepOpen=true", count)).isEqualTo("0");
    assertThat(query(MEM + "kept", "CREATE TABLE t (a int)", count)).isEqualTo("1");
    assertThat(query(MEM + "kept", count)).isEqualTo("1");
    assertThatThrownBy(() -> query(MEM + "kept?nodes=3", count))
        .hasMessageContaining("already open with nodes=1");
    EmbeddedDatabase.open(MEM + "kept").shutDown();
    assertThat(query(MEM + "kept", count)).isEqualTo("0");
  }

  @Test
  @Tag("slow")
  void aFolderOfThreeNodesIsInitialisedOnceAndKeepsItsData(@TempDir Path folder) throws Exception {
    Path script = folder.resolve("init.sql");
    String url = "jdbc:massif:embedded:file:" + folder.resolve("db");
    String create = "\uFEFF-- a; comment\r\nCREATE TABLE t (v text);\r\n";
    String insert = "/* ; */ INSERT INTO t VALUES ('ü;'), ($$;$$), (E'\\';')";
    Files.writeString(script, create + "\r\nINSERT INTO missing VALUES (1);");
    assertThatThrownBy(() -> query(url + "?nodes=3&init=" + script, "SELECT 1"))
        .hasMessageStartingWith(script + ", line 4: ")
        .hasFieldOrPropertyWithValue("SQLState", "42P01");

    Files.writeString(script, create + insert);
    String all = "SELECT string_agg(v, ' ' ORDER BY v) FROM t";
    try (EmbeddedDatabase db = EmbeddedDatabase.open(url + "?init=" + script)) {
      assertThat(db.nodes()).isEqualTo(3);
      db.restart(3);
      assertThat(query(url + "?node=3", all)).isEqualTo("'; ; ü;");
    }
    assertThat(query(url + "?init=" + script, all)).isEqualTo("'; ; ü;");
    assertThatThrownBy(() -> query(url + "?nodes=1", all))
        .hasMessageContaining("holds a cluster of 3 nodes, not of 1");
    Files.move(folder.resolve("db/node2"), folder.resolve("lost"));
    assertThatThrownBy(() -> query(url, all)).hasMessageContaining("data of node2 is missing");
  }

  @Test
  @Tag("slow")
  void theDefaultIsolationHoldsOnAllNodesAndIsKept(@TempDir Path folder) throws SQLException {
    String url = "jdbc:massif:embedded:file:" + folder;
    String show = "SHOW transaction_isolation";
    try (EmbeddedDatabase db =
        EmbeddedDatabase.open(url + "?nodes=3&defaultIsolation=read-committed")) {
      db.restart(3);
      for (int node = 1; node <= 3; node++) {
        assertThat(query(url + "?node=" + node, "RESET ALL", show)).isEqualTo("read committed");
      }
      assertThatThrownBy(() -> query(url + "?defaultIsolation=serializable", show))
          .hasMessageContaining("already open with defaultIsolation=read-committed");
    }
    assertThat(query(url, show)).isEqualTo("read committed");
    String ofDatabase = "ALTER DATABASE massif SET default_transaction_isolation = serializable";
    try (var _ = EmbeddedDatabase.open(url + "?defaultIsolation=repeatable-read")) {
      assertThat(query(url, ofDatabase, show)).isEqualTo("repeatable read");
      assertThat(query(url, show)).isEqualTo("serializable");
    }
  }

  @Test
  void aNewDatabaseReportsPostgresql18UnlessItsUrlAsksFor15() throws SQLException {
    assertThat(query(MEM + "newest", "SHOW server_version")).startsWith("18.");
    assertThat(query(MEM + "older?postgresqlVersion=15", "SHOW server_version")).startsWith("15.");
  }

  @Test
  @Tag("slow")
  void aNewFolderTakesTheVersionOfPostgresqlAndKeepsIt(@TempDir Path folder) throws SQLException {
    String url = "jdbc:massif:embedded:file:" + folder;
    String show = "SHOW server_version";
    try (EmbeddedDatabase db = EmbeddedDatabase.open(url + "?postgresqlVersion=18")) {
      db.reset();
      assertThat(query(url, show)).startsWith("18.");
      assertThatThrownBy(() -> query(url + "?postgresqlVersion=15", show))
          .hasMessageContaining("already open with postgresqlVersion=18");
    }
    assertThatThrownBy(() -> query(url + "?postgresqlVersion=15", show))
        .hasMessageContaining("the folder has postgresqlVersion=18");
    assertThat(query(url, show)).startsWith("18.");
  }

  @Test
  void aConflictNamesTheStatementForTheDefaultIsolation() throws SQLException {
    String url = MEM + "hint";
    try (Connection late = DriverManager.getConnection(url);
        Statement statement = late.createStatement()) {
      statement.execute("CREATE TABLE t AS SELECT 1 AS n");
      late.setAutoCommit(false);
      statement.execute("SELECT n FROM t");
      assertThat(query(url, "UPDATE t SET n = 2 RETURNING n")).isEqualTo("2");
      assertThatThrownBy(
              () -> {
                statement.execute("UPDATE t SET n = 3");
                late.commit();
              })
          .hasFieldOrPropertyWithValue("SQLState", "40001")
          .hasMessageContaining(
              "ALTER DATABASE massif SET default_transaction_isolation = 'read committed'");
    }
  }

  @Test
  void aMistakeIsNamed(@TempDir Path folder) throws Exception {
    Path latin = Files.writeString(folder.resolve("latin.sql"), "--\r\nSELECT 'ü'", ISO_8859_1);
    Path wide = Files.writeString(folder.resolve("wide.sql"), "SELECT 1", UTF_16LE);
    Path open = Files.writeString(folder.resolve("open.sql"), "BEGIN; CREATE TABLE t (a int);");
    Map.of(
            "defaultIsolation=snapshot",
            "or read-committed, not 'snapshot'",
            "nodes=0",
            "must be from 1 to 9",
            "nodes=three",
            "must be a whole number",
            "nodes=3&massif.nodes=5",
            "differ",
            "node=3",
            "there is no node 3",
            "keepOpen=always",
            "must be true or false",
            "init=classpath:none.sql",
            "there is no none.sql on the class path",
            "init=" + latin,
            "latin.sql: line 2 is not valid UTF-8; save the file as UTF-8",
            "init=" + wide,
            "wide.sql: line 1 is not valid UTF-8",
            "init=" + open,
            "ends inside a transaction")
        .forEach((option, message) ->
            assertThatThrownBy(() -> query(MEM + "mistake?" + option, "SELECT 1"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(message));
  }

  @Test
  void aServersDataDirectoryIsRefused(@TempDir Path folder) throws Exception {
    Path identity = Files.createFile(folder.resolve("identity"));
    assertThatThrownBy(() -> query("jdbc:massif:embedded:file:" + folder, "SELECT 1"))
        .hasMessageContaining("is the data directory of a server");
    assertThat(folder.toFile().listFiles()).containsExactly(identity.toFile());
  }

  /// Runs statements on a connection of their own, and returns the first value of the last.
  private static String query(String url, String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
      ResultSet rows = statement.getResultSet();
      rows.next();
      return rows.getString(1);
    }
  }
}
