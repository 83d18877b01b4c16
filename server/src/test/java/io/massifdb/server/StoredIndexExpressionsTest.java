package io.massifdb.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.collect.Each;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Indexes whose expressions the rows store, as in format 6, before and after finalizing.
@Timeout(120)
class StoredIndexExpressionsTest {
  private static final List<String> TABLES = List.of("small", "large", "by_kind");

  @Test
  void keepWorkingAndBecomeVirtual(@TempDir Path directory) throws Exception {
    FixtureCluster.unpack(Path.of("src/test/resources/fixtures/version-6.zip"), directory);
    try (FixtureCluster cluster = FixtureCluster.start(directory);
        Connection session = cluster.connect(0, "massif");
        Statement sql = session.createStatement()) {
      create(sql);
      assertThat(expressions(cluster, sql)).hasSize(2).noneMatch(ColumnDescriptor::isVirtual);
      useAll(sql);

      sql.execute("SET CLUSTER SETTING version = '7'");
      useAll(sql);
      // The predicate stays stored, and the shared expression becomes virtual.
      sql.execute("CREATE INDEX ON small ((body::int)) WHERE id < 0");
      use(sql, "small");

      sql.execute("REINDEX TABLE small");
      sql.execute("ALTER TABLE by_kind ALTER body TYPE varchar(9)");
      assertThat(expressions(cluster, sql)).hasSize(3).allMatch(ColumnDescriptor::isVirtual);
      String place = "'" + directory.resolve("backup").toUri() + "'";
      sql.execute("BACKUP TABLE small, large, by_kind INTO " + place);
      sql.execute("DROP TABLE small, large, by_kind");
      sql.execute("RESTORE TABLE small, large, by_kind FROM LATEST IN " + place);
      useAll(sql);
    }
  }

  private static void create(Statement sql) throws SQLException {
    String columns = " (id int, kind text, body text, pad text)";
    sql.execute("CREATE TABLE small" + columns + "; CREATE TABLE large" + columns);
    sql.execute("CREATE TABLE by_kind" + columns + " PARTITION BY LIST (kind)");
    sql.execute("CREATE TABLE by_kind_rest PARTITION OF by_kind DEFAULT");
    sql.execute(
        "INSERT INTO large SELECT i, 'word', 'w', repeat('p', 1000) FROM generate_series(100, 400)"
            + " i");
    for (String table : TABLES) {
      sql.execute("INSERT INTO " + table + " VALUES (1, 'number', '1'), (2, 'word', 'two')");
      assertFails(sql, "CREATE INDEX ON " + table + " ((body::int))", "22P02");
      sql.execute("CREATE UNIQUE INDEX ON " + table + " ((body::int), kind) WHERE kind = 'number'");
    }
  }

  private static void useAll(Statement sql) throws SQLException {
    for (String table : TABLES) {
      use(sql, table);
    }
  }

  private static void use(Statement sql, String table) throws SQLException {
    sql.execute("INSERT INTO " + table + " VALUES (3, 'word', 'three'), (4, 'word', '4')");
    assertFails(sql, "INSERT INTO " + table + " VALUES (5, 'number', '01')", "23505");
    assertFails(sql, "UPDATE " + table + " SET kind = 'number' WHERE id = 3", "22P02");
    String query = "SELECT id FROM " + table + " WHERE ";
    assertThat(column(sql, query + "id = 4 AND body::int = 4")).containsExactly("4");
    assertThat(column(sql, "CHECK TABLE " + table)).isEmpty();
    sql.execute("UPDATE " + table + " SET kind = 'number' WHERE id = 4");
    query += "kind = 'number' AND body::int = 4";
    assertThat(column(sql, "EXPLAIN " + query)).anyMatch(it -> it.contains("_body_kind_idx"));
    assertThat(column(sql, query)).containsExactly("4");
    sql.execute("DELETE FROM " + table + " WHERE id IN (3, 4)");
    assertThat(column(sql, "CHECK TABLE " + table)).isEmpty();
  }

  private static List<ColumnDescriptor> expressions(FixtureCluster cluster, Statement sql)
      throws SQLException {
    long id = Long.parseLong(column(sql, "SELECT 'small'::regclass::oid").getFirst());
    CatalogSnapshot catalog = requireNonNull(cluster.node(0).node()).services().catalog().latest();
    return Each.filter(catalog.table(id).orElseThrow().columns(), ColumnDescriptor::isExpression);
  }

  private static List<String> column(Statement sql, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private static void assertFails(Statement sql, String statement, String state) {
    assertThatThrownBy(() -> sql.execute(statement), statement)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as(statement).isEqualTo(state));
  }
}
