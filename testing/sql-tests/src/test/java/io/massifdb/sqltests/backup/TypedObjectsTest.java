package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.geometric.PGbox;
import org.postgresql.geometric.PGpoint;

/// Ranges, bit strings, money, shapes, collations and row types in the driver and in backups.
class TypedObjectsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  static final Path OBJECTS = Path.of("src/test/resources/typed-objects.sql");

  @TempDir Path folder;

  @BeforeAll
  static void create() throws SQLException, IOException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, Files.readString(OBJECTS).split(";\n"));
    }
  }

  /// A threshold of -1 asks for binary forms at once.
  @Test
  void theDriverReadsAndWritesThem() throws SQLException {
    for (int threshold : List.of(0, -1)) {
      String url =
          "jdbc:massif://127.0.0.1:%d/massif?user=massif&prepareThreshold=%d"
              .formatted(CLUSTER.running().sqlPort(0), threshold);
      try (Connection connection = DriverManager.getConnection(url);
          PreparedStatement query =
              connection.prepareStatement(
                  "SELECT t.*, row_of_u, B'1' AS one FROM t, holder WHERE g ~= ? AND c = ?")) {
        query.setObject(1, new PGpoint(1, 2));
        query.setObject(2, "[1,4]", Types.OTHER);
        try (ResultSet row = query.executeQuery()) {
          assertThat(row.next()).isTrue();
          assertThat(row.getString("b")).isEqualTo("101010101");
          assertThat(row.getBoolean("one")).isTrue();
          assertThat(row.getString("d")).isEqualTo("{[1.50,2],(3,)}");
          assertThat(row.getString("f")).isEqualTo("-$12.50");
          assertThat(row.getObject("h")).isEqualTo(new PGbox(3, 4, 1, 2));
          assertThat((Object[]) row.getArray("p").getArray()).hasSize(2);
          assertThat(row.getString("r")).isEqualTo("Ab");
          assertThat(row.getSQLXML("x").getString()).isEqualTo("<a>ü</a>");
          assertThat(row.getMetaData().getColumnType(row.findColumn("row_of_u")))
              .isEqualTo(Types.STRUCT);
        }
      }
    }
  }

  @Test
  void aRestoredTableBringsWhatItNeedsOfExtensionsAndTextSearch() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE library", "CREATE DATABASE bare", "CREATE DATABASE taken");
    }
    String restore =
        "RESTORE TABLE library.public.book FROM LATEST IN '" + folder + "' WITH into_db = ";
    try (Connection library = CLUSTER.connect(0, "massif", "library");
        Connection bare = CLUSTER.connect(0, "massif", "bare");
        Connection taken = CLUSTER.connect(0, "massif", "taken")) {
      run(
          library,
          "CREATE SCHEMA x",
          "CREATE EXTENSION unaccent SCHEMA x",
          "CREATE EXTENSION hstore",
          "CREATE TEXT SEARCH CONFIGURATION x.fr (COPY = french)",
          "ALTER TEXT SEARCH CONFIGURATION x.fr ALTER MAPPING FOR word WITH x.unaccent,"
              + " french_stem",
          "CREATE FUNCTION alike(text, text) RETURNS bool IMMUTABLE RETURN lower($1) = lower($2)",
          "CREATE OPERATOR === (leftarg = text, rightarg = text, function = alike)",
          "CREATE TABLE book (title text CHECK (NOT title === 'none'),"
              + " words tsvector GENERATED ALWAYS AS (to_tsvector('x.fr', title)) STORED)",
          "BACKUP DATABASE library INTO '" + folder + "'",
          restore + "'bare'");
      assertThat(
              rows(bare, "INSERT INTO book VALUES ('Hôtels') RETURNING words, title === 'hôtels'"))
          .containsExactly("'hotel':1|t");
      assertThat(
              rows(
                  bare, "SELECT extname FROM pg_extension WHERE extname IN ('unaccent', 'hstore')"))
          .containsExactly("unaccent");

      run(taken, "CREATE SCHEMA x", "CREATE TEXT SEARCH CONFIGURATION x.fr (COPY = simple)");
      assertThatThrownBy(() -> run(library, restore + "'taken'"))
          .hasMessageContaining("text search configuration fr cannot be restored");
    }
  }

  @Test
  void theyAreRestoredWithTheirOrders() throws SQLException {
    String latest = " FROM LATEST IN '" + folder + "' WITH ";
    try (Connection original = CLUSTER.connect(0)) {
      run(
          original,
          "BACKUP DATABASE massif INTO '" + folder + "'",
          "RESTORE DATABASE massif" + latest + "new_db_name = 'whole'",
          "CREATE DATABASE single",
          "CREATE DATABASE other",
          "RESTORE TABLE u" + latest + "into_db = 'other'",
          "RESTORE TABLE holder" + latest + "into_db = 'single'");
      try (Connection whole = CLUSTER.connect(0, "massif", "whole")) {
        for (String query :
            List.of(
                "TABLE t",
                "TABLE v",
                "SELECT * FROM u WHERE m = 'a@B' AND h && s.hours('1:30', NULL) AND w @> text"
                    + " 'a10'",
                "SELECT pg_typeof(row_of_u), pg_typeof((row_of_u).z), row_of_u FROM holder")) {
          assertThat(rows(whole, query)).isNotEmpty().isEqualTo(rows(original, query));
        }
        assertThat(rows(whole, "CHECK TABLE u")).isEmpty();
      }
      try (Connection other = CLUSTER.connect(0, "massif", "other")) {
        assertThat(rows(other, "SELECT g FROM u WHERE g = 'PX' AND 'a9' < 'a10' COLLATE s.numbers"))
            .containsExactly("px");
      }
      try (Connection single = CLUSTER.connect(0, "massif", "single")) {
        assertThat(rows(single, "SELECT pg_typeof(row_of_u), (row_of_u).z FROM holder"))
            .containsExactly("record|[s,l)");
      }
    }
  }
}
