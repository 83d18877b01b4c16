package io.massifdb.ddl.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.Keys;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqllocks.lease.CatalogLeaseRegistry;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The stored catalog of a running node, and a second cache that is told of no commit.
class CatalogStoreTest {
  private static EmbeddedCluster cluster;
  private static SqlServices services;

  private final CatalogCache cache =
      new CatalogCache(services.transactions(), new CatalogLeaseRegistry(services.clock()));

  @BeforeAll
  static void start() {
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    services = requireNonNull(cluster.nodes().getFirst().node()).services();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(0) + "/massif", "massif", "");
  }

  private static void run(String... statements) throws SQLException {
    try (Connection session = connect()) {
      run(session, statements);
    }
  }

  private static void run(Connection session, String... statements) throws SQLException {
    try (Statement statement = session.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static TableDescriptor table(CatalogSnapshot catalog, String name) {
    return catalog
        .table(catalog.database("massif").orElseThrow().id(), "public", name)
        .orElseThrow();
  }

  private static TableDescriptor table(String name) {
    return table(services.catalog().latest(), name);
  }

  @Test
  void aNodeThatMissedCommitsReadsOnlyWhatTheyChanged() throws SQLException {
    run("CREATE TABLE untouched()", "CREATE TABLE viewed(i int)", "CREATE TABLE gone()");
    CatalogSnapshot before = cache.loadNewest();
    run("DROP TABLE gone", "CREATE ROLE missed", "CREATE VIEW over AS TABLE viewed");

    CatalogSnapshot after = cache.loadNewest();

    assertThat(after.version()).isEqualTo(before.version() + 3);
    assertThat(after.changesSince(services.catalog().latest())).isEmpty();
    assertThat(table(after, "untouched")).isSameAs(table(before, "untouched"));
    assertThat(cache.reads().mayHaveReadAfter(table("viewed").id(), before.version())).isTrue();
    assertThat(cache.reads().mayHaveReadAfter(table("untouched").id(), before.version())).isFalse();
  }

  @Test
  void withoutALogEntryItReadsEverythingAndAssumesAnyDependent() throws SQLException {
    run("CREATE TABLE bystander()");
    CatalogSnapshot before = cache.loadNewest();
    run("CREATE TABLE unlogged_commit()", "CREATE TABLE logged_commit()");
    // What the ring holds when the entry is of an earlier round.
    long slot = before.version() + 1;
    Transaction writer = services.transactions().begin(IsolationLevel.SERIALIZABLE, false);
    writer
        .writes()
        .put(
            Keys.append(CatalogKeys.LOG, CatalogKeys.longBytes(slot)),
            CatalogLogCodec.encode(
                new CatalogLog.Entry(slot - CatalogLog.LENGTH, List.of(), List.of())),
            null);
    writer.commit();

    CatalogSnapshot after = cache.loadNewest();

    assertThat(after.changesSince(services.catalog().latest())).isEmpty();
    assertThat(cache.reads().mayHaveReadAfter(table("bystander").id(), before.version())).isTrue();
    assertThat(cache.reads().mayHaveReadAfter(table("bystander").id(), after.version())).isFalse();
  }

  @Test
  void aCommitRaisesTheVersionsOfItsObjectsAndOfNoOthers() throws SQLException {
    run(
        "CREATE TABLE parent(i int PRIMARY KEY)",
        "CREATE TABLE child(i int REFERENCES parent)",
        "CREATE TABLE apart()");
    CatalogSnapshot before = services.catalog().latest();

    run("COMMENT ON TABLE child IS 'x'");
    assertThat(table("child").version()).isGreaterThan(table(before, "child").version());
    assertThat(table("parent")).isEqualTo(table(before, "parent"));

    run("DROP TABLE child");
    assertThat(table("parent").version()).isGreaterThan(table(before, "parent").version());
    assertThat(table("apart")).isEqualTo(table(before, "apart"));
  }

  @Test
  void plansOutliveDdlOnOtherObjects() throws SQLException {
    String[] statements = {
      "SELECT v FROM planned WHERE k = 1",
      "INSERT INTO planned VALUES (1, 1) ON CONFLICT DO NOTHING",
      "UPDATE planned SET v = 2 WHERE k = 1",
      "DELETE FROM planned WHERE k = 1"
    };
    try (Connection session = connect()) {
      run(session, "CREATE TABLE planned(k int PRIMARY KEY, v int)");
      run(session, statements);
      run(
          "CREATE TEMP TABLE scratch(i int)",
          "CREATE TABLE beside(i int)",
          "ALTER TABLE beside ADD j int",
          "CREATE ROLE beside");
      String misses = planMisses();
      run(session, statements);
      assertThat(planMisses()).isEqualTo(misses);

      run(session, "ALTER TABLE planned ADD w int");
      misses = planMisses();
      run(session, statements);
      assertThat(planMisses()).isNotEqualTo(misses);
    }
  }

  private static String planMisses() {
    return new String(services.metrics().text(), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith("massif_plan_cache_lookups_total{result=\"miss\"}"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void twoSuperusersCannotDemoteEachOther() throws SQLException {
    try (Connection first = connect();
        Connection second = connect()) {
      run(
          first,
          "CREATE ROLE a SUPERUSER LOGIN PASSWORD 'x'",
          "CREATE ROLE b SUPERUSER LOGIN PASSWORD 'x'");
      run(first, "ALTER ROLE massif NOLOGIN", "BEGIN", "ALTER ROLE a NOLOGIN");
      assertThatThrownBy(() -> run(second, "SET lock_timeout = 200", "ALTER ROLE b NOLOGIN"))
          .hasMessageContaining("lock timeout");
      run(first, "COMMIT");
      assertThatThrownBy(() -> run(second, "RESET lock_timeout", "ALTER ROLE b NOLOGIN"))
          .hasMessageContaining("superuser");
      run(second, "ALTER ROLE massif LOGIN");
    }
  }
}
