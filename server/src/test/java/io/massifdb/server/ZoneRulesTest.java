package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.server.node.Node;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// A node writes only the indexes that its time zone rules have built. The tests change the records
/// in the catalog to what a node with another JDK would have left.
@Tag("slow")
@Timeout(180)
class ZoneRulesTest {
  private static final String AT = "'2026-01-01 23:30+00'";
  private static final String DAY = "((at AT TIME ZONE 'Europe/Berlin')::date)";
  private static final String OTHER_RULES = "other/other";

  private static final String SCHEMA =
      """
      CREATE FUNCTION day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql
        AS $$ BEGIN RETURN (t AT TIME ZONE 'europe/berlin')::date; END $$;
      CREATE FUNCTION set_day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE sql
        SET timezone = 'Europe/Berlin' AS 'SELECT t::date';
      CREATE FUNCTION run_day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql
        AS $$ DECLARE d date; BEGIN
          EXECUTE 'SELECT timezone($1, $2)::date' INTO d USING 'Europe/Berlin', t; RETURN d; END $$;
      CREATE TABLE dynamic (at timestamptz);
      CREATE INDEX ON dynamic (run_day(at));
      CREATE TABLE owners (id int PRIMARY KEY);
      CREATE TABLE named (at timestamptz, owner int REFERENCES owners ON DELETE CASCADE);
      CREATE UNIQUE INDEX named_day ON named (%1$s);
      CREATE TABLE partial (at timestamptz);
      CREATE INDEX partial_day ON partial (at) WHERE day(at) = '2026-01-02';
      CREATE TABLE by_row (at timestamptz, zone text DEFAULT 'UTC');
      CREATE INDEX ON by_row (date_trunc('day', at, zone));
      CREATE TABLE by_setting (at timestamptz);
      CREATE INDEX by_setting_day ON by_setting (set_day(at));
      CREATE TABLE stored (at timestamptz, day date GENERATED ALWAYS AS %1$s STORED UNIQUE);
      CREATE TABLE parted (at timestamptz) PARTITION BY RANGE (at);
      CREATE INDEX ON parted (day(at));
      CREATE TABLE rest PARTITION OF parted DEFAULT;
      CREATE TABLE twice (at timestamptz);
      CREATE INDEX twice_one ON twice (%1$s);
      CREATE INDEX twice_two ON twice (day(at));
      CREATE TABLE fixed (at timestamptz PRIMARY KEY);
      CREATE INDEX ON fixed ((at AT TIME ZONE 'UTC'), (at AT TIME ZONE INTERVAL '1 hour'));
      INSERT INTO owners VALUES (1);
      INSERT INTO named VALUES (%2$s, 1);
      INSERT INTO partial VALUES (%2$s);
      INSERT INTO twice VALUES (%2$s)
      """
          .formatted(DAY, AT);

  private static final String DAY_IN =
      """
      CREATE OR REPLACE FUNCTION day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql
        AS $$ BEGIN RETURN (t AT TIME ZONE '%s')::date; END $$
      """;

  private static final String KEYS =
      """
      %3$s;
      CREATE TABLE keyed (at timestamptz, day date GENERATED ALWAYS AS %1$s STORED PRIMARY KEY);
      CREATE TABLE derived (at timestamptz, day date GENERATED ALWAYS AS %1$s STORED);
      CREATE UNIQUE INDEX ON derived ((day + 1));
      CREATE TABLE split (at timestamptz) PARTITION BY LIST (day(at));
      CREATE TABLE first PARTITION OF split FOR VALUES IN ('2026-01-01');
      CREATE TABLE second PARTITION OF split FOR VALUES IN ('2026-01-02');
      CREATE TABLE emptied (at timestamptz) PARTITION BY RANGE (%1$s);
      CREATE TABLE branch PARTITION OF emptied DEFAULT PARTITION BY RANGE (at);
      CREATE TABLE leaf PARTITION OF branch DEFAULT;
      INSERT INTO split VALUES (%2$s)
      """
          .formatted(DAY, AT, DAY_IN.formatted("Europe/Berlin"));

  @TempDir private Path directory;

  @Test
  void otherRulesRefuseWritesUntilTheIndexIsBuiltAgain() throws Exception {
    try (TestNodes cluster = new TestNodes(directory, 1).found();
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      Node node = cluster.node(1);
      sql.execute(SCHEMA);
      sql.execute("SET enable_seqscan = off");
      String byKey = "EXPLAIN SELECT * FROM named WHERE " + DAY + " = '2026-01-02'";
      String byPredicate =
          "EXPLAIN SELECT at FROM partial WHERE day(at) = '2026-01-02' AND at = " + AT;
      assertThat(records(node, "fixed")).containsExactly("");

      // Another JDK has changed only zones that the indexes do not name.
      plant(node, it -> it.replaceFirst(".*/", "other/"));
      insert(sql, "parted");
      assertThat(text(sql, byKey)).contains("named_day");
      assertThat(text(sql, byPredicate)).contains("partial_day");

      plant(node, _ -> OTHER_RULES);
      insert(sql, "fixed");
      assertRefused(() -> insert(sql, "dynamic"));
      for (String table :
          List.of("named", "partial", "by_row", "by_setting", "stored", "parted", "rest")) {
        assertRefused(() -> insert(sql, table));
      }
      for (String write :
          List.of(
              "UPDATE named SET at = now()",
              "DELETE FROM named",
              "DELETE FROM parted",
              "DELETE FROM owners",
              "MERGE INTO named USING owners ON id = owner WHEN MATCHED THEN DELETE")) {
        assertRefused(() -> sql.execute(write));
      }
      assertRefused(() ->
          session
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn("COPY by_row (at) FROM STDIN", new StringReader("2026-01-01\n")));
      assertThat(text(sql, byKey)).doesNotContain("named_day");
      assertThat(text(sql, byPredicate)).doesNotContain("partial_day");
      assertThat(text(sql, "SELECT count(*) FROM named WHERE " + DAY + " = '2026-01-02'"))
          .isEqualTo("1");

      // Other DDL does not pass the index off as rebuilt, and a copy of it is a new index.
      sql.execute("ALTER TABLE named ADD note text");
      assertThat(records(node, "named")).containsExactly(OTHER_RULES);
      sql.execute("CREATE TABLE copied (LIKE named INCLUDING INDEXES)");
      sql.execute("REINDEX INDEX twice_one");
      assertRefused(() -> insert(sql, "twice"));

      sql.execute("REINDEX INDEX twice_two");
      sql.execute("REINDEX INDEX CONCURRENTLY named_day");
      sql.execute("REINDEX TABLE partial");
      sql.execute("REINDEX TABLE parted");
      sql.execute("TRUNCATE by_row");
      sql.execute("DROP INDEX by_setting_day");
      sql.execute("DROP TABLE stored");
      insert(sql, "by_setting");
      for (String table : List.of("copied", "twice", "partial", "rest", "by_row")) {
        insert(sql, table);
        assertThat(records(node, table)).isNotEmpty().doesNotContain("", OTHER_RULES);
      }
      assertThatThrownBy(() -> insert(sql, "named"))
          .hasFieldOrPropertyWithValue("SQLState", "23505");
      assertThat(text(sql, byKey)).contains("named_day");

      // A routine that names another zone is no change of the rules.
      sql.execute(
          """
          CREATE OR REPLACE FUNCTION day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql
            AS $$ BEGIN RETURN (t AT TIME ZONE 'Europe/Paris')::date; END $$
          """);
      insert(sql, "partial");
    }
  }

  @Test
  void primaryKeysAndPartitionKeysHaveTheSameGuard() throws Exception {
    try (TestNodes cluster = new TestNodes(directory, 1).found();
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      sql.execute(KEYS);
      String ofDay = "SELECT count(*) FROM split WHERE day(at) = '2026-01-01'";
      assertThat(text(sql, "EXPLAIN " + ofDay)).doesNotContain("second");

      // The new function stands for rules under which the row belongs to the first day.
      sql.execute(DAY_IN.formatted("America/New_York"));
      plant(cluster.node(1), _ -> OTHER_RULES);
      for (String table : List.of("keyed", "derived", "split", "first", "emptied", "leaf")) {
        assertRefused(() -> insert(sql, table));
      }
      assertThat(text(sql, ofDay)).isEqualTo("1");
      assertRefused(() -> sql.execute("CREATE TABLE others PARTITION OF split DEFAULT"));
      sql.execute("ALTER TABLE split ADD note text");
      sql.execute("REINDEX TABLE first");
      assertRefused(() -> insert(sql, "first"));
      for (String reindex : List.of("TABLE split", "TABLE CONCURRENTLY split", "SCHEMA public")) {
        assertThatThrownBy(() -> sql.execute("REINDEX " + reindex))
            .hasMessageContaining("outside of the bounds of partition \"second\"")
            .hasFieldOrPropertyWithValue("SQLState", "23514");
      }

      sql.execute("ALTER TABLE split DETACH PARTITION second");
      sql.execute("REINDEX TABLE split");
      sql.execute("INSERT INTO split TABLE second");
      assertThat(text(sql, "SELECT count(*) FROM first")).isEqualTo("1");
      sql.execute("TRUNCATE emptied");
      insert(sql, "leaf");
      sql.execute("REINDEX TABLE CONCURRENTLY keyed");
      insert(sql, "keyed");
      sql.execute("REINDEX TABLE derived");
      insert(sql, "derived");

      plant(cluster.node(1), _ -> OTHER_RULES);
      sql.execute("REINDEX INDEX keyed_pkey");
      sql.execute("DELETE FROM keyed");
      sql.execute("REINDEX DATABASE");
      insert(sql, "split");
      insert(sql, "emptied");
    }
  }

  @Test
  void aRoutineCannotHideAZoneInText() throws Exception {
    String zoned = "t::timestamp || ' Europe/Berlin'";
    List<String> hiding =
        List.of(
            "bool LANGUAGE sql AS $$SELECT t > '2026-01-01 12:00 Europe/Berlin'$$",
            "timestamptz RETURN (" + zoned + ")::timestamp with time zone",
            "timestamptz LANGUAGE sql AS $$SELECT (" + zoned + ")::moment$$",
            "timestamptz LANGUAGE sql AS $$SELECT to_timestamp(t::date || ' MSK', 'YYYY-MM-DD"
                + " TZ')$$",
            "timestamptz LANGUAGE plpgsql AS $$BEGIN RETURN " + zoned + "; END$$",
            "bool LANGUAGE plpgsql AS $$BEGIN t := " + zoned + "; RETURN isfinite(t); END$$",
            "bool LANGUAGE plpgsql AS $$DECLARE u t%TYPE := "
                + zoned
                + "; BEGIN RETURN u > t; END$$");
    try (TestNodes cluster = new TestNodes(directory, 1).found();
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      Node node = cluster.node(1);
      sql.execute("CREATE DOMAIN moment AS timestamptz");
      for (String function : hiding) {
        sql.execute("CREATE FUNCTION f(t timestamptz) RETURNS " + function);
        sql.execute("ALTER FUNCTION f IMMUTABLE");
        sql.execute("CREATE TABLE hidden (at timestamptz); CREATE INDEX ON hidden (f(at))");
        insert(sql, "hidden");
        assertThat(records(node, "hidden")).as(function).doesNotContain("");
        sql.execute("DROP TABLE hidden; DROP FUNCTION f");
      }

      sql.execute(DAY_IN.formatted("UTC"));
      sql.execute("CREATE TABLE later (at timestamptz); CREATE INDEX ON later (day(at))");
      assertThat(records(node, "later")).containsExactly("");
      sql.execute(DAY_IN.formatted("Europe/Berlin"));
      assertThat(records(node, "later")).doesNotContain("");
    }
  }

  @Test
  void aRestoreRecordsTheRulesOfIndexesThatHaveNone() throws Exception {
    try (TestNodes cluster = new TestNodes(directory.resolve("nodes"), 1).found();
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      Node node = cluster.node(1);
      sql.execute("CREATE TABLE old (at timestamptz); CREATE INDEX ON old (" + DAY + ")");
      List<String> recorded = records(node, "old");
      plant(node, _ -> "");
      String backups = "'" + directory.resolve("backups") + "'";
      sql.execute("BACKUP TABLE old INTO " + backups);
      sql.execute("RESTORE TABLE old FROM LATEST IN " + backups + " WITH new_table_name = 'back'");
      assertThat(records(node, "back")).isEqualTo(recorded).doesNotContain("");
    }
  }

  @Test
  void finalizingAndAStartRecordTheRulesOfIndexesThatHaveNone() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-15.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      Node node = cluster.node(1);
      sql.execute("CREATE TABLE local_days (at timestamptz)");
      sql.execute("CREATE INDEX ON local_days (" + DAY + ")");
      insert(sql, "local_days");
      assertThat(records(node, "local_days")).containsExactly("");

      sql.execute("SET CLUSTER SETTING version = '" + FormatFeature.newest().version() + "'");
      List<String> recorded = records(node, "local_days");
      assertThat(recorded).singleElement().asString().isNotEmpty();
      insert(sql, "local_days");

      plant(node, _ -> "");
      cluster.process(3).close();
      var _ = cluster.start(3);
      assertThat(records(cluster.node(3), "local_days")).isEqualTo(recorded);
    }
  }

  private static void assertRefused(ThrowingCallable write) {
    assertThatThrownBy(write)
        .hasMessageContaining("was built under other time zone rules")
        .hasFieldOrPropertyWithValue("SQLState", "55000");
  }

  private static void insert(Statement sql, String table) throws SQLException {
    sql.execute("INSERT INTO " + table + " VALUES (" + AT + ")");
  }

  private static String text(Statement sql, String query) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery(query)) {
      while (rows.next()) {
        lines.add(rows.getString(1));
      }
    }
    return String.join("\n", lines);
  }

  private static List<String> records(Node node, String name) {
    for (Relation relation : node.catalog().latest().relations()) {
      if (relation instanceof TableDescriptor table && table.name().equals(name)) {
        return Each.map(table.indexes(), IndexDescriptor::zoneRules);
      }
    }
    throw new AssertionError("no table " + name);
  }

  /// Changes every record of time zone rules.
  private static void plant(Node node, UnaryOperator<String> change) {
    Transaction transaction = node.transactions().begin(IsolationLevel.SERIALIZABLE, false);
    CatalogCommit commit =
        node.catalog().write(transaction, it -> planted(it, change)).orElseThrow();
    transaction.commit();
    node.catalog().publish(commit, Set.of(), () -> {});
  }

  private static CatalogSnapshot planted(CatalogSnapshot catalog, UnaryOperator<String> change) {
    CatalogSnapshot result = catalog;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table) {
        for (IndexDescriptor index :
            Each.filter(table.allIndexes(), it -> !it.zoneRules().isEmpty())) {
          IndexDescriptor changed = index.withZoneRules(change.apply(index.zoneRules()));
          result = result.with(result.table(table.id()).orElseThrow().withIndexChanged(changed));
        }
      }
    }
    return result;
  }
}
