package io.massifdb.server;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.changefeed.slot.ReplicationSettings;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Objects in stored forms that this build no longer writes keep working after a migration. They
/// come from `src/test/fixtures/unfinalized.sql`.
@Timeout(120)
class MigratedObjectsTest {
  private static final List<String> TABLES = List.of("small", "large", "by_kind");

  @TempDir private static Path directory;
  @AutoClose private static TestNodes cluster;

  @BeforeAll
  static void migrate() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/never-finalized.zip"), directory);
    cluster = Fixtures.start(directory);
  }

  @Test
  void anIndexJobIsFinishedAndTheLocksOfKilledSessionsAreFree() throws Exception {
    try (Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      String status =
          "SELECT status FROM massif_internal.massif_jobs WHERE table_name = 'public.notes'";
      await("the index job").until(() -> column(sql, status).equals(List.of("succeeded")));
      assertThat(column(sql, "SELECT indisvalid FROM pg_index WHERE indrelid = 'notes'::regclass"))
          .containsExactly("t");
      assertThat(column(sql, "TABLE notes")).containsExactly("1");
      assertThat(column(sql, "CHECK TABLE notes")).isEmpty();
      run(session, "BEGIN", "SELECT pg_advisory_xact_lock(7)", "COMMIT");
    }
  }

  @Test
  void storedIndexExpressionsKeepWorkingAndBecomeVirtual() throws Exception {
    try (Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      assertThat(expressions(sql)).hasSize(2).noneMatch(ColumnDescriptor::isVirtual);
      useAll(sql);
      // The predicate stays stored, and the shared expression becomes virtual.
      sql.execute("CREATE INDEX ON small ((body::int)) WHERE id < 0");
      use(sql, "small");

      sql.execute("REINDEX TABLE small");
      sql.execute("ALTER TABLE by_kind ALTER body TYPE varchar(9)");
      assertThat(expressions(sql)).hasSize(3).allMatch(ColumnDescriptor::isVirtual);
      String place = "'" + directory.resolve("tables").toUri() + "'";
      sql.execute("BACKUP TABLE small, large, by_kind INTO " + place);
      sql.execute("DROP TABLE small, large, by_kind");
      sql.execute("RESTORE TABLE small, large, by_kind FROM LATEST IN " + place);
      useAll(sql);
    }
  }

  private static void useAll(Statement sql) throws SQLException {
    for (String table : TABLES) {
      use(sql, table);
    }
  }

  private static void use(Statement sql, String table) throws SQLException {
    sql.execute("INSERT INTO " + table + " VALUES (3, 'word', 'three'), (4, 'word', '4')");
    assertFails(
        sql.getConnection(), "INSERT INTO " + table + " VALUES (5, 'number', '01')", "23505");
    assertFails(
        sql.getConnection(), "UPDATE " + table + " SET kind = 'number' WHERE id = 3", "22P02");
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

  private static List<ColumnDescriptor> expressions(Statement sql) throws SQLException {
    long id = Long.parseLong(column(sql, "SELECT 'small'::regclass::oid").getFirst());
    CatalogSnapshot catalog = cluster.node(1).services().catalog().latest();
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

  @Test
  void bodiesOfRoutinesStayWithTheirObjects() throws Exception {
    try (Connection office = cluster.connect(1, "office");
        Connection annex = cluster.connect(1, "annex")) {
      CatalogSnapshot catalog = cluster.node(1).services().catalog().latest();
      assertThat(catalog.unresolved(catalog.database("office").orElseThrow().id()))
          .as("the bodies that the start has not converted")
          .extracting(Relation::name)
          .containsExactly("purge");
      assertFails(office, "CALL purge()", "55000");
      assertFails(office, "DROP EXTENSION pgcrypto", "2BP01");
      rename(office);
      restore(office, annex, directory.resolve("office"));
    }
  }

  private static void rename(Connection office) throws SQLException {
    run(office, "ALTER TABLE inbox RENAME TO mail", "CREATE TABLE inbox (n int)", "SELECT put(2)");
    assertThat(value(office, "SELECT sum(n) FROM mail")).isEqualTo("3");
    assertFails(office, "ALTER TABLE mail DROP note", "2BP01");
    assertFails(office, "CALL purge()", "55000");
    assertThat(value(office, "SELECT count(*) FROM trash")).isEqualTo("1");
    run(
        office,
        "CREATE TYPE parcel AS (cents int, labels hstore)",
        "ALTER TABLE inbox ADD p parcel");
    assertFails(office, "DROP EXTENSION hstore CASCADE", "0A000");
  }

  private static void restore(Connection office, Connection annex, Path backup)
      throws SQLException {
    run(
        office,
        "CREATE TABLE desk (n int DEFAULT put(1))",
        "ALTER TABLE mail ADD origin regclass DEFAULT 'desk'",
        "BACKUP DATABASE office INTO '" + backup.toUri() + "'",
        "RESTORE TABLE office.public.desk, office.public.mail FROM LATEST IN '"
            + backup.toUri()
            + "' WITH into_db = 'annex'");
    run(annex, "INSERT INTO desk DEFAULT VALUES");
    String note = "SELECT note || ' ' || origin::text FROM mail WHERE n = 1";
    assertThat(value(annex, note)).isEqualTo("16 desk");
    assertThat(value(office, note)).isEqualTo("/*hstore*/ desk");
    assertThat(
            value(
                annex,
                "SELECT array_agg(extname) FROM pg_extension WHERE extname IN ('pgcrypto',"
                    + " 'hstore')"))
        .isEqualTo("{pgcrypto}");
  }

  /// Without a journal, the slot compares the rows before and after a transaction or a rewrite.
  @Test
  void oneSlotReadsTheTransactionsWithoutAndWithJournals() throws Exception {
    reviveSlot();
    try (Connection session = cluster.connect(1, "stream")) {
      run(session, "BEGIN; UPDATE streamed SET id = 4; UPDATE streamed SET id = 5; COMMIT");
      String kinds =
          """
          SELECT string_agg(chr(get_byte(data, 0)), '') FROM pg_logical_slot_get_binary_changes(
            'up', NULL, NULL, 'proto_version', '1', 'publication_names', 'up')
          """;
      assertThat(value(session, kinds).replace("R", ""))
          .isEqualTo("BDC" + "BDDIC" + "BTIC" + "BDIC" + "BUUC");
    }
  }

  /// The archive gets older than a slot may lag, so the slot needs a new hold on its history.
  private static void reviveSlot() throws IOException {
    Duration lag = Duration.ofDays(100 * 365);
    for (int i = 1; i <= Fixtures.NODES; i++) {
      cluster.node(i).settings().override(ReplicationSettings.MAX_LAG, lag);
    }
    // A slot's id is the time at which it was created.
    Timestamp at =
        new Timestamp(Long.parseLong(Files.readString(directory.resolve("slot-id")).strip()));
    String name = "slot up " + at.value();
    Holds holds = cluster.node(1).streams().history().holds();
    holds.create(new Hold(name, name, List.of(Holds.EVERYTHING), at, HoldBound.ofAge(lag)));
  }

  private static void run(Connection session, String... statements) throws SQLException {
    try (Statement statement = session.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static String value(Connection session, String query) throws SQLException {
    try (Statement statement = session.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static void assertFails(Connection session, String sql, String state) {
    assertThatThrownBy(() -> run(session, sql), sql)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }
}
