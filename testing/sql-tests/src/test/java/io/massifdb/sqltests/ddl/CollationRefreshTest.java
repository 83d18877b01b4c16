package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.expression.collation.Collation;
import io.massifdb.server.node.Node;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.systemcatalog.dependency.RecordedVersions;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Data that another version of ICU has stored. The tests fill their tables under Swedish and
/// case-sensitive rules, and then tell the catalog that those were the German and the
/// case-insensitive rules of ICU 72.1. So the stored keys really have another order and equality.
class CollationRefreshTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final Map<String, String> LOCALES =
      Map.of("sv", "de", "und-u-ks-level3", "und-u-ks-level2");
  private static final Recollation OLDER =
      new Recollation(it ->
          new Collation(
              it.name(),
              LOCALES.getOrDefault(it.locale(), it.locale()),
              it.deterministic(),
              "72.1",
              false));
  private static final String MISMATCHES =
      "SELECT collname, collversion FROM pg_collation"
          + " WHERE collversion <> pg_collation_actual_version(oid) ORDER BY 1";

  private String database = "";
  private Connection session;

  @BeforeEach
  void createDatabase(TestInfo test) throws SQLException {
    database =
        test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT).substring(0, 20);
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE " + database);
    }
    session = CLUSTER.connect(0, "massif", database);
  }

  @AfterEach
  void disconnect() throws SQLException {
    session.close();
  }

  @Test
  void staleKeysAreRefusedUntilTheyAreRebuilt(@TempDir Path folder)
      throws SQLException, IOException {
    sql(Files.readString(Path.of("src/test/resources/collated-objects.sql")).split(";\n"));
    assertThat(rows(session, "TABLE sorted")).containsExactly("b", "z", "ä");
    age();
    String then = moment();

    assertThat(rows(session, MISMATCHES))
        .containsExactly("de-x-icu|72.1", "local|72.1", "loose|72.1");
    assertThat(databaseVersions()).containsExactly("72.1|76.1");
    for (String statement :
        List.of(
            "SELECT n FROM keyed WHERE w = 'z'",
            "SELECT w FROM heap ORDER BY w || ''",
            "SELECT upper(w) FROM keyed",
            "SELECT * FROM parts WHERE w > 'n'",
            "INSERT INTO keyed (w) VALUES ('z')",
            "INSERT INTO heap (built_in) VALUES ('z')",
            "INSERT INTO named VALUES (4, 'ö')",
            "INSERT INTO lists VALUES ('z')",
            "INSERT INTO called VALUES ('b')",
            "DELETE FROM child",
            "REINDEX TABLE heap")) {
      refused(statement, "55000", "has version mismatch");
    }
    for (String table : tables()) {
      assertThat(rows(session, "TABLE " + table))
          .as(table)
          .hasSizeGreaterThanOrEqualTo(table.equals("plain") ? 0 : 1);
    }
    sql("ANALYZE", "INSERT INTO plain VALUES (1, 'a')");

    sql("BACKUP DATABASE " + database + " INTO '" + folder + "'");
    assertThat(messages("ALTER COLLATION \"de-x-icu\" REFRESH VERSION"))
        .contains("changing version of collation \"local\" from 72.1 to 76.1");
    requireFresh();
    refused("SELECT n FROM keyed" + then + " WHERE w = 'z'", "55000", "has version mismatch");
    assertThat(rows(session, "SELECT w FROM keyed" + then + " ORDER BY w COLLATE \"de-x-icu\""))
        .containsExactly("ä", "b", "z");
    assertThat(
            rows(
                session,
                "(SELECT old.w FROM keyed AS old%s JOIN keyed USING (w) ORDER BY 1)"
                    .formatted(then)))
        .containsExactly("ä", "b", "z");

    assertThat(
            messages(
                "RESTORE DATABASE %s FROM LATEST IN '%s' WITH new_db_name = 'restored'"
                    .formatted(database, folder)))
        .anyMatch(it -> it.contains("is restored with the keys of ICU 72.1"));
    sql("CREATE DATABASE cloned TEMPLATE " + database + then);
    refused("ALTER DATABASE cloned REFRESH COLLATION VERSION", "0A000", "currently open");
    for (String copy : List.of("restored", "cloned")) {
      session.close();
      database = copy;
      session = CLUSTER.connect(0, "massif", copy);
      refused("INSERT INTO named VALUES (4, 'ö')", "55000", "has version mismatch");
      sql(refresh());
      requireFresh();
    }
  }

  private void requireFresh() throws SQLException {
    assertThat(rows(session, MISMATCHES)).isEmpty();
    assertThat(databaseVersions()).containsExactly("76.1|76.1");
    assertThat(messages(refresh())).containsExactly("version has not changed");
    for (String table : tables()) {
      assertThat(rows(session, "CHECK TABLE " + table)).as(table).isEmpty();
    }
    assertThat(rows(session, "TABLE sorted")).containsExactly("ä", "b", "z");
    assertThat(rows(session, "SELECT * FROM keyed WHERE w = 'ä'")).containsExactly("ä|2|2|Ä");
    assertThat(rows(session, "SELECT id FROM named WHERE w < 'm' COLLATE local ORDER BY 1"))
        .containsExactly("2", "3");
    assertThat(rows(session, "SELECT w FROM called WHERE early(w)")).containsExactly("ä");
    assertThat(rows(session, "SELECT d FROM nested ORDER BY p")).containsExactly("ä", "z");
    assertThat(rows(session, "SELECT d FROM nested WHERE a @> '{z}'")).containsExactly("z");
    assertThat(rows(session, "SELECT w FROM kept WHERE w = 'ä'")).containsExactly("ä");
    assertThat(rows(session, "SELECT w FROM sharded WHERE w = 'ONE'")).containsExactly("One");
    assertThat(rows(session, "SELECT w FROM lists WHERE w < 'b'")).containsExactly("ä");
    refused("INSERT INTO folded VALUES ('ONE')", "23505", "folded_pkey");
    refused("INSERT INTO heap (w) VALUES ('ä')", "23505", "heap_w_key");
    refused("INSERT INTO nested (p, s) VALUES (('q', 1), '[b,c)')", "23P01", "nested_s_excl");
    refused("DELETE FROM keyed WHERE w = 'ä'", "23503", "child_w_fkey");
    assertThat(rows(session, "INSERT INTO parts VALUES ('ä') RETURNING tableoid::regclass"))
        .containsExactly("parts_low");
  }

  @Test
  void rowsThatTheNewRulesRejectLoseNothingAndCanBeRepaired() throws SQLException {
    sql(
        "CREATE COLLATION local (provider = icu, locale = 'sv')",
        "CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level3', deterministic ="
            + " false)",
        "CREATE TABLE bounds (w text COLLATE local) PARTITION BY RANGE (w)",
        "CREATE TABLE reversed PARTITION OF bounds FOR VALUES FROM ('z') TO ('ä')",
        "CREATE TABLE names (w text COLLATE loose) PARTITION BY LIST (w)",
        "CREATE TABLE small PARTITION OF names FOR VALUES IN ('a')",
        "CREATE TABLE capital PARTITION OF names FOR VALUES IN ('A')",
        "CREATE TABLE keyed (w text COLLATE loose PRIMARY KEY)",
        "INSERT INTO keyed VALUES ('one'), ('One')",
        "CREATE TABLE heap (w text COLLATE loose UNIQUE)",
        "INSERT INTO heap TABLE keyed",
        "CREATE TABLE late (w text COLLATE loose UNIQUE DEFERRABLE)",
        "INSERT INTO late TABLE keyed",
        "CREATE TABLE parts (w text COLLATE local) PARTITION BY RANGE (w)",
        "CREATE TABLE low PARTITION OF parts FOR VALUES FROM (MINVALUE) TO ('m')",
        "CREATE TABLE high PARTITION OF parts FOR VALUES FROM ('m') TO (MAXVALUE)",
        "INSERT INTO parts VALUES ('b'), ('z'), ('ä')",
        "CREATE TABLE checked (w text CHECK (w > 'm' COLLATE local))",
        "INSERT INTO checked VALUES ('ä')",
        "CREATE DOMAIN local_word AS text COLLATE local",
        "CREATE DOMAIN late_word AS local_word CHECK (VALUE > 'm')",
        "CREATE TABLE typed (w late_word)",
        "INSERT INTO typed VALUES ('ä')",
        "CREATE TYPE span AS RANGE (subtype = text, collation = local)",
        "CREATE TABLE spans (m span_multirange)",
        "INSERT INTO spans VALUES ('{[b,c),[ä,äz)}')");
    age();

    repair(
        "42P17", "range of partition \"reversed\"", "ALTER TABLE bounds DETACH PARTITION reversed");
    repair("42P17", "would overlap", "ALTER TABLE names DETACH PARTITION capital");
    repair("23505", "keyed_pkey", "ALTER TABLE keyed DROP CONSTRAINT keyed_pkey");
    repair("23505", "heap_w_key", "ALTER TABLE heap DROP CONSTRAINT heap_w_key");
    repair("23505", "late_w_key", "ALTER TABLE late DROP CONSTRAINT late_w_key");
    repair("23514", "partition \"high\"", "ALTER TABLE parts DETACH PARTITION high");
    repair("23514", "checked_w_check", "ALTER TABLE checked DROP CONSTRAINT checked_w_check");
    repair("23514", "late_word_check", "ALTER DOMAIN late_word DROP CONSTRAINT late_word_check");
    repair("22000", "table \"spans\"", "ALTER TABLE spans ALTER m TYPE text");
    sql(
        refresh(),
        "WITH moved AS (DELETE FROM high WHERE w < 'm' RETURNING *) INSERT INTO parts TABLE moved",
        "ALTER TABLE parts ATTACH PARTITION high FOR VALUES FROM ('m') TO (MAXVALUE)");

    assertThat(rows(session, "SELECT w, tableoid::regclass FROM parts ORDER BY w"))
        .containsExactly("ä|low", "b|low", "z|high");
    assertThat(rows(session, "SELECT w FROM keyed WHERE w = 'ONE'"))
        .containsExactlyInAnyOrder("one", "One");
  }

  private void repair(String state, String message, String remedy) throws SQLException {
    refused(refresh(), state, message);
    assertThat(databaseVersions()).containsExactly("72.1|76.1");
    sql(remedy);
  }

  @Test
  void otherRolesStreamsAndTransactionsSeeOnlyNewKeys() throws SQLException {
    sql(
        "CREATE ROLE clerk LOGIN",
        "CREATE COLLATION local (provider = icu, locale = 'sv')",
        "CREATE TABLE t (w text COLLATE local PRIMARY KEY)",
        "INSERT INTO t VALUES ('z'), ('ä')",
        "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''fired''; END'",
        "CREATE TRIGGER fail BEFORE INSERT OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION fail()",
        "ALTER TABLE t OWNER TO clerk, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
        "ALTER COLLATION local OWNER TO clerk",
        "CREATE PUBLICATION everything FOR ALL TABLES",
        "SELECT pg_create_logical_replication_slot('collations', 'pgoutput')",
        "UPDATE t SET w = 'b' WHERE w = 'z'");
    try (Connection clerk = CLUSTER.connect(0, "clerk", database)) {
      run(clerk, "CREATE TEMP TABLE scratch (w text COLLATE local)");
      age();
      assertThatThrownBy(() -> run(clerk, "ALTER COLLATION local REFRESH VERSION"))
          .hasMessageContaining("must be owner of database");
      refused(refresh(), "55006", "of another session");
      run(clerk, "DROP TABLE scratch");
    }
    sql("BEGIN", refresh(), "SELECT FROM t WHERE w = 'ä'", "ROLLBACK");
    refused("SELECT FROM t WHERE w = 'ä'", "55000", "has version mismatch");
    sql(
        "ALTER DATABASE " + database + " OWNER TO clerk",
        "SET ROLE clerk",
        refresh(),
        "RESET ROLE");

    assertThat(rows(session, "SELECT w FROM t ORDER BY w")).containsExactly("ä", "b");
    assertThat(
            rows(
                session,
                "SELECT chr(get_byte(data, 0)) FROM"
                    + " pg_logical_slot_get_binary_changes('collations', NULL, NULL,"
                    + " 'proto_version', '1', 'publication_names', 'everything')"))
        .containsExactly("B", "R", "U", "C");
  }

  @Test
  void aRestoredTableNeverTakesANewVersionWithOldKeys() throws SQLException {
    sql(
        "CREATE COLLATION local (provider = icu, locale = 'sv')",
        "CREATE DOMAIN word AS text COLLATE local",
        "CREATE TABLE typed (w word PRIMARY KEY)",
        "CREATE TABLE dropped (w text COLLATE local PRIMARY KEY)",
        "CREATE TABLE emptied (w word PRIMARY KEY)",
        "CREATE TABLE named (w text)",
        "CREATE UNIQUE INDEX ON named (w) WHERE w < 'm' COLLATE local",
        "INSERT INTO dropped VALUES ('z'), ('ä')",
        "INSERT INTO emptied TABLE dropped",
        "INSERT INTO named TABLE dropped");
    age();
    String then = moment();
    sql("DROP TABLE typed, dropped, named", "TRUNCATE emptied", refresh());

    refused("RESTORE TABLE typed" + then, "42710", "another version of ICU");
    sql("RESTORE TABLE dropped, emptied, named" + then);

    assertThat(rows(session, "SELECT w FROM emptied ORDER BY w")).containsExactly("ä", "z");
    refused("SELECT FROM dropped WHERE w = 'ä'", "55000", "has version mismatch");
    refused("INSERT INTO named VALUES ('ä')", "55000", "has version mismatch");
    assertThat(rows(session, "SELECT w FROM named WHERE w < 'm' COLLATE local"))
        .containsExactly("ä");
    sql("ALTER COLLATION local REFRESH VERSION");
    assertThat(rows(session, "SELECT w FROM dropped ORDER BY w")).containsExactly("ä", "z");
    refused("INSERT INTO named VALUES ('ä')", "23505", "named_w_idx");
  }

  @Test
  void functionsThatNameACollationPutTheirIndexesOutOfDate() throws SQLException {
    sql(
        "CREATE FUNCTION early(w text) RETURNS boolean IMMUTABLE LANGUAGE plpgsql"
            + " AS $$BEGIN RETURN w < 'm' collate \"sv-x-icu\"; END$$",
        "CREATE FUNCTION outer_call(w text) RETURNS boolean IMMUTABLE LANGUAGE sql"
            + " AS 'SELECT EARLY(w)'",
        "CREATE FUNCTION folded(w text) RETURNS text IMMUTABLE LANGUAGE sql"
            + " RETURN lower(w COLLATE \"tr-x-icu\")",
        "CREATE FUNCTION unrelated(w text) RETURNS text IMMUTABLE LANGUAGE sql"
            + " RETURN lower(w COLLATE \"C\")",
        "CREATE TABLE plain (w text)",
        "CREATE INDEX ON plain (unrelated(w))");
    assertThat(
            rows(
                session,
                "SELECT FROM pg_database WHERE datname = current_database() AND datcollversion IS"
                    + " NULL"))
        .hasSize(1);
    sql(
        "CREATE TABLE called (w text)",
        "CREATE INDEX ON called (w) WHERE outer_call(w)",
        "CREATE INDEX ON called (folded(w))",
        "INSERT INTO called VALUES ('ä')",
        // The index now lacks a row, as it does when ICU changes the order.
        "CREATE OR REPLACE FUNCTION early(w text) RETURNS boolean IMMUTABLE LANGUAGE plpgsql"
            + " AS $$BEGIN RETURN w < 'm' collate \"de-x-icu\"; END$$",
        "CREATE TABLE checked (w text CHECK (early(w)))",
        "CREATE TABLE computed (w text, f text GENERATED ALWAYS AS (folded(w)) STORED)",
        "CREATE TABLE parts (w text) PARTITION BY LIST (early(w))",
        "CREATE TABLE parts_all PARTITION OF parts DEFAULT",
        "SET enable_seqscan = off");
    String search = "SELECT w FROM called WHERE outer_call(w)";
    assertThat(rows(session, search)).isEmpty();
    age();

    assertThat(rows(session, search)).containsExactly("ä");
    List<String> writes =
        Stream.of("called", "checked", "computed", "parts")
            .map("INSERT INTO %s VALUES ('b')"::formatted)
            .toList();
    writes.forEach(it -> refused(it, "55000", "has version mismatch"));
    refused("DELETE FROM called", "55000", "has version mismatch");
    assertThat(rows(session, "SELECT indexdef FROM pg_indexes WHERE tablename = 'called'"))
        .anyMatch(it -> it.endsWith("WHERE outer_call(w)"));
    sql("INSERT INTO plain VALUES ('a')", "ANALYZE");
    assertThat(databaseVersions()).containsExactly("72.1|76.1");
    assertThat(rows(session, MISMATCHES)).containsExactly("de-x-icu|72.1", "tr-x-icu|72.1");
    sql("ALTER TABLE called ADD n int");
    assertThat(databaseVersions()).containsExactly("72.1|76.1");
    sql(refresh());
    assertThat(databaseVersions()).containsExactly("76.1|76.1");
    sql(writes.toArray(String[]::new));
    assertThat(rows(session, search)).containsExactlyInAnyOrder("ä", "b");
    assertThat(rows(session, "CHECK TABLE called")).isEmpty();
  }

  @Test
  void twoVersionsOfACollationNeverSortByCodePoints() throws SQLException {
    sql("CREATE TABLE old (w text COLLATE \"de-x-icu\")", "INSERT INTO old VALUES ('ä'), ('b')");
    age();
    sql(
        "CREATE TABLE fresh (w text COLLATE \"de-x-icu\" PRIMARY KEY)",
        "INSERT INTO fresh VALUES ('b'), ('Z')");
    List<String> queries =
        List.of(
            "TABLE old UNION TABLE fresh ORDER BY 1",
            "TABLE fresh UNION TABLE old ORDER BY 1",
            "SELECT coalesce(old.w, fresh.w) FROM old FULL JOIN fresh USING (w) ORDER BY 1");
    for (String query : queries) {
      refused(query, "55000", "has version mismatch");
    }
    refused("SELECT FROM fresh JOIN old ON fresh.w < old.w", "55000", "has version mismatch");
    sql(refresh());
    for (String query : queries) {
      assertThat(rows(session, query)).as(query).containsExactly("ä", "b", "Z");
    }
  }

  /// Makes all that the database has stored the work of another ICU.
  private void age() {
    Node node = requireNonNull(CLUSTER.running().nodes().getFirst().node());
    Transaction writer = node.transactions().begin(IsolationLevel.SERIALIZABLE, false);
    CatalogCommit commit = node.catalog().write(writer, this::aged).orElseThrow();
    writer.commit();
    node.catalog().publish(commit, Set.of(), () -> {});
  }

  private CatalogSnapshot aged(CatalogSnapshot catalog) {
    long id = catalog.database(database).orElseThrow().id();
    CatalogSnapshot aged = catalog;
    for (SchemaDescriptor schema : catalog.schemas(id)) {
      aged = aged.with(OLDER.of(schema).withVersion(schema.version() + 1));
    }
    for (Relation relation : RecordedVersions.relations(catalog, id)) {
      Relation older = OLDER.of(relation);
      if (older instanceof TableDescriptor table
          && !NamedCollations.withRoutines(table, catalog).isEmpty()) {
        older = table.withProperties(table.properties().withCollationVersion("72.1"));
      }
      aged = aged.with(older.withVersion(relation.version() + 1));
    }
    return aged;
  }

  private String refresh() {
    return "ALTER DATABASE " + database + " REFRESH COLLATION VERSION";
  }

  private List<String> databaseVersions() throws SQLException {
    return rows(
        session,
        "SELECT datcollversion, pg_database_collation_actual_version(oid) FROM pg_database"
            + " WHERE datname = current_database()");
  }

  private List<String> tables() throws SQLException {
    return rows(session, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'");
  }

  private String moment() throws SQLException {
    String now = rows(session, "SELECT massif_cluster_time()").getFirst();
    sql("SELECT pg_sleep(0.003)");
    return " AS OF SYSTEM TIME '" + now + "'";
  }

  private void sql(String... statements) throws SQLException {
    for (String statement : statements) {
      try {
        run(session, statement);
      } catch (SQLException e) {
        throw new SQLException(statement + ": " + e.getMessage(), e.getSQLState(), e);
      }
    }
  }

  private List<String> messages(String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
      List<String> messages = new ArrayList<>();
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        messages.add(it.getMessage());
      }
      return messages;
    }
  }

  private void refused(String sql, String state, String message) {
    assertThatThrownBy(() -> run(session, sql), "%s", sql)
        .as(sql)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }
}
