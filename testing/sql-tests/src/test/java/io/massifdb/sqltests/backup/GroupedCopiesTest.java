package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.backup.archive.Documents;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.export.BackupSettings;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.proto.BackupProto.BackupManifest;
import io.massifdb.backup.restore.RestoreSettings;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.DroppedKeys;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.server.node.Node;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A copy of tables in tenant groups is exact, and lies in the groups of its own database.
@Timeout(60)
@Tag("slow")
class GroupedCopiesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final SimulatedDestinations STORAGE = new SimulatedDestinations();
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  /// `lines` has no primary key, and a key of oids that a restore must sort again.
  private static final String SHOP =
      """
      CREATE TABLE orders (tenant int, id int, note text, PRIMARY KEY (tenant, id))
        PARTITION BY LIST (tenant) WITH (tenant_group = 'shop');
      CREATE TABLE lines (tenant bigint, id int, origin regclass)
        PARTITION BY LIST (tenant) WITH (tenant_group = 'shop');
      CREATE INDEX ON orders (note); CREATE INDEX ON lines (origin);
      CREATE TABLE orders_1 PARTITION OF orders FOR VALUES IN (1);
      CREATE TABLE orders_2 PARTITION OF orders FOR VALUES IN (2);
      CREATE TABLE orders_3 PARTITION OF orders FOR VALUES IN (3);
      CREATE TABLE lines_1 PARTITION OF lines FOR VALUES IN (1);
      CREATE TABLE lines_2 PARTITION OF lines FOR VALUES IN (2) PARTITION BY HASH (id);
      CREATE TABLE lines_2_all PARTITION OF lines_2 FOR VALUES WITH (MODULUS 1, REMAINDER 0);
      CREATE TABLE item (id int PRIMARY KEY) WITH (local_reads = true);
      INSERT INTO item VALUES (1);
      INSERT INTO orders SELECT t, g, md5(g::text) FROM generate_series(1, 3) t, generate_series(1, 40) g;
      INSERT INTO lines SELECT tenant, id, 'pg_class' FROM orders WHERE tenant < 3
      """;

  private static final String ORDERS = "SELECT tableoid::regclass, * FROM orders ORDER BY 2, 3";
  private static final String LINES = "SELECT tableoid::regclass, * FROM lines ORDER BY 2, 3";

  private final String database = "g" + NUMBERS.incrementAndGet();
  private final String copy = database + "_copy";
  private final String uri = "grouped://" + database;
  private final String latest = " FROM LATEST IN '" + uri + "'";
  private NodeDestinations.Mount mount;
  private Connection session;

  @BeforeEach
  void connect() throws SQLException {
    mount = NodeDestinations.mount("grouped", STORAGE);
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE " + database);
    }
    session = CLUSTER.connect(0, "massif", database);
    run(session, SHOP);
  }

  @AfterEach
  void close() throws SQLException {
    mount.close();
    session.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clone", "database", "history", "tables"})
  void aCopyInAnotherDatabaseHasGroupsOfItsOwn(String kind) throws SQLException {
    // The detached table keeps its group here. Its copy has none, and so comes before lower ids.
    run(
        session,
        "ALTER TABLE orders DETACH PARTITION orders_3",
        "CREATE TABLE later AS TABLE item");
    backUp("DATABASE " + database, "");
    String renamed = " WITH new_db_name = '" + copy + "'";
    switch (kind) {
      case "clone" -> run(session, "CREATE DATABASE " + copy + " TEMPLATE " + database);
      case "database" -> run(session, "RESTORE DATABASE " + database + latest + renamed);
      case "history" -> run(session, "RESTORE DATABASE " + database + asOfNow() + renamed);
      default ->
          run(
              session,
              "CREATE DATABASE " + copy,
              "RESTORE TABLE public.*" + latest + " WITH into_db = '" + copy + "'");
    }

    try (Connection other = CLUSTER.connect(0, "massif", copy)) {
      for (String query :
          List.of(
              ORDERS,
              LINES,
              "SELECT * FROM orders_3, later ORDER BY 2",
              "SELECT relname, reloptions FROM pg_class WHERE reloptions IS NOT NULL ORDER BY 1")) {
        assertThat(rows(other, query)).as(query).isNotEmpty().isEqualTo(rows(session, query));
      }
      assertThat(rows(other, "CHECK TABLE orders, lines, orders_3")).isEmpty();
      run(other, "CREATE TABLE lines_3 PARTITION OF lines FOR VALUES IN (3)");
      run(other, "DROP TABLE lines_1", "CREATE TABLE lines_1 PARTITION OF lines FOR VALUES IN (1)");
    }
    assertThat(groups(copy, "orders_1", "lines_1")).hasSize(1);
    assertThat(groups(copy, "orders_2", "lines_2", "lines_2_all")).hasSize(1);
    assertThat(groups(copy, "orders_1", "orders_2", "lines_3"))
        .hasSize(3)
        .doesNotContain(GroupKeys.NONE)
        .doesNotContainAnyElementsOf(groups(database, "orders_1", "orders_2", "orders_3"));
    assertThat(groups(copy, "orders_3", "item")).containsExactly(GroupKeys.NONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyMomentOfAChainHasItsRowsWhereverTheyLay(boolean ofDatabase) throws SQLException {
    String target = ofDatabase ? "DATABASE " + database : "TABLE orders";
    run(session, "CREATE TABLE old (LIKE orders); INSERT INTO old VALUES (4, 1), (4, 2)");
    backUp(target, "");
    Map<String, List<String>> states = new LinkedHashMap<>();
    for (String change :
        List.of(
            "ALTER TABLE orders RESET (tenant_group); DELETE FROM orders WHERE id = 1",
            "ALTER TABLE orders SET (tenant_group = 'shop'); DELETE FROM orders WHERE id = 2",
            "ALTER TABLE orders ATTACH PARTITION old FOR VALUES IN (4)",
            "UPDATE orders SET tenant = 4 WHERE tenant = 1 AND id = 9",
            "ALTER TABLE orders SET (tenant_group = 'other'); UPDATE orders SET note = 'new'")) {
      run(session, change);
      states.put(asOfNow(), rows(session, ORDERS));
      if (states.size() % 2 == 1) {
        backUp(target, "LATEST IN");
      }
    }

    for (Map.Entry<String, List<String>> state : states.entrySet()) {
      run(session, "DROP TABLE orders", "RESTORE TABLE orders" + latest + state.getKey());
      assertThat(rows(session, ORDERS)).isEqualTo(state.getValue());
      assertThat(rows(session, "CHECK TABLE orders")).isEmpty();
      boolean inShop = rows(session, parameters("orders")).contains("{tenant_group=shop}");
      assertThat(groups(database, "orders_1", "lines_1")).hasSize(inShop ? 1 : 2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRenamedTableJoinsTheLiveGroupsAndALonePartitionNone(boolean fromBackup)
      throws SQLException {
    backUp("TABLE orders, lines", "");
    String source = fromBackup ? latest : asOfNow();
    List<String> lines = rows(session, LINES);

    run(
        session,
        "RESTORE TABLE orders" + source + " WITH new_table_name = 'twin'",
        "RESTORE TABLE lines_2" + source + " WITH new_table_name = 'lone'");

    assertThat(rows(session, "TABLE twin ORDER BY 1, 2"))
        .isEqualTo(rows(session, "TABLE orders ORDER BY 1, 2"));
    assertThat(rows(session, "TABLE lone ORDER BY 2"))
        .isEqualTo(rows(session, "TABLE lines_2 ORDER BY 2"));
    assertThat(rows(session, LINES)).isEqualTo(lines);
    assertThat(rows(session, "CHECK TABLE twin, lone")).isEmpty();
    assertThat(groups(database, "twin_1", "orders_1")).hasSize(1);
    assertThat(groups(database, "lone", "lone_all")).containsExactly(GroupKeys.NONE);
  }

  @Test
  void aDroppedPartitionComesBackIntoTheGroupOfTodayWithoutASecondCopy() throws SQLException {
    List<String> orders = rows(session, ORDERS);
    List<String> lines = rows(session, LINES);
    int primary = table(database, "orders_2").primary().id();
    String before = asOfNow();
    run(
        session,
        "DROP TABLE orders_2, lines_2; TRUNCATE orders_1",
        "ALTER TABLE orders SET (tenant_group = 'other')",
        "ALTER TABLE lines SET (tenant_group = 'other')");

    run(session, "RESTORE TABLE orders, lines" + before);

    assertThat(rows(session, ORDERS)).isEqualTo(orders);
    assertThat(rows(session, LINES)).isEqualTo(lines);
    assertThat(rows(session, "CHECK TABLE orders, lines")).isEmpty();
    assertThat(groups(database, "orders_2", "lines_2_all")).hasSize(1).doesNotContain(0L);
    assertThat(table(database, "orders_2").primary().id()).isEqualTo(primary);
  }

  @Test
  void aTableThatNoLongerFitsItsSetIsRestoredWithoutIt() throws SQLException {
    List<String> orders = rows(session, ORDERS);
    String before = asOfNow();
    run(
        session,
        "DROP TABLE orders, lines",
        "CREATE TABLE hashed (tenant int) PARTITION BY HASH (tenant) WITH (tenant_group = 'shop')");

    assertThat(warnings("RESTORE TABLE orders" + before))
        .singleElement()
        .asString()
        .contains("\"public.orders\" is restored without tenant_group");

    assertThat(rows(session, ORDERS)).isEqualTo(orders);
    assertThat(rows(session, parameters("orders"))).containsExactly("null");
    assertThat(groups(database, "orders_1", "orders_2")).containsExactly(GroupKeys.NONE);
  }

  @Test
  void aFailedRestoreGivesUpItsRowsInEachGroupAndNoOthers() throws SQLException {
    run(
        session,
        "UPDATE lines SET id = 1",
        "ALTER TABLE lines ADD FOREIGN KEY (id) REFERENCES item");
    backUp("TABLE lines", "");
    run(session, "DROP TABLE lines", "DELETE FROM item");
    Set<Key> earlier = keys(KeySpan.prefix(CatalogKeys.DROPPED));
    Set<Key> stored = keys(GroupKeys.ALL);

    assertThatThrownBy(() -> run(session, "RESTORE TABLE lines" + latest))
        .hasMessageContaining("foreign key");

    Set<Key> ingested = keys(GroupKeys.ALL);
    ingested.removeAll(stored);
    Set<Key> givenUp = new TreeSet<>();
    for (Key entry : keys(KeySpan.prefix(CatalogKeys.DROPPED))) {
      if (!earlier.contains(entry)) {
        givenUp.addAll(keys(DroppedKeys.spanOf(entry)));
      }
    }
    assertThat(givenUp).hasSize(160).isEqualTo(ingested);
  }

  @Test
  void aRestoreInManyPiecesCutsNoGroup() throws SQLException {
    node().settings().override(BackupSettings.FILE_SIZE, 1L << 10);
    node().settings().override(RestoreSettings.PIECE_SIZE, 1L << 10);
    try {
      backUp("DATABASE " + database, "");
      run(session, "RESTORE TABLE orders" + latest + " WITH new_table_name = 'twin'");
      run(session, "RESTORE DATABASE " + database + latest + " WITH new_db_name = '" + copy + "'");
    } finally {
      node().settings().override(BackupSettings.FILE_SIZE, 16L << 20);
      node().settings().override(RestoreSettings.PIECE_SIZE, 16L << 20);
    }

    assertThat(rows(session, "SELECT count(*) FROM twin")).containsExactly("120");
    try (Connection other = CLUSTER.connect(0, "massif", copy)) {
      assertThat(rows(other, ORDERS)).isEqualTo(rows(session, ORDERS));
      assertThat(rows(other, "CHECK TABLE orders, lines")).isEmpty();
    }
    assertThat(
            rows(session, "SELECT start_key FROM massif_internal.massif_ranges").stream()
                .map(hex -> new Key(HexFormat.of().parseHex(hex))))
        .allMatch(start -> GroupKeys.isEdge(start) || !GroupKeys.ALL.contains(start));
  }

  /// Release 0.2.0 refuses a format above 5.
  @Test
  void onlyABackupWithGroupsHasTheNewerFormat() throws SQLException, IOException {
    run(session, "ALTER TABLE orders DETACH PARTITION orders_3", "DROP TABLE orders, lines");
    backUp("DATABASE " + database, "");
    assertThat(format()).isEqualTo(6);

    run(session, "DROP TABLE orders_3");
    backUp("DATABASE " + database, "");
    assertThat(format()).isEqualTo(5);
  }

  private int format() throws IOException {
    Destination destination = STORAGE.open(uri);
    BackupCollection collection = new BackupCollection(destination);
    String folder = collection.load(collection.resolve(null), Seal.NONE).last().folder();
    return BackupManifest.parseFrom(
            Documents.require(destination, folder + "/manifest.mbk", Seal.NONE))
        .getFormat();
  }

  private void backUp(String target, String where) throws SQLException {
    run(session, "BACKUP " + target + " INTO " + where + " '" + uri + "'");
  }

  private String asOfNow() throws SQLException {
    return " AS OF SYSTEM TIME '" + rows(session, "SELECT massif_cluster_time()").getFirst() + "'";
  }

  private static String parameters(String table) {
    return "SELECT reloptions FROM pg_class WHERE oid = '" + table + "'::regclass";
  }

  private List<String> warnings(String sql) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        found.add(it.getMessage());
      }
    }
    return found;
  }

  private static List<Long> groups(String database, String... tables) {
    return Stream.of(tables).map(it -> table(database, it).storageId().group()).distinct().toList();
  }

  private static TableDescriptor table(String database, String name) {
    CatalogSnapshot catalog = node().services().catalog().latest();
    return (TableDescriptor)
        catalog
            .relation(catalog.database(database).orElseThrow().id(), "public", name)
            .orElseThrow();
  }

  private static Node node() {
    return Objects.requireNonNull(CLUSTER.running().nodes().getFirst().node());
  }

  private static Set<Key> keys(KeySpan span) {
    Set<Key> keys = new TreeSet<>();
    Transaction reader = node().services().transactions().begin(IsolationLevel.SERIALIZABLE, true);
    try (ScanCursor cursor = reader.reads().scan(ScanSpec.all(span))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(var pairs)) {
          pairs.forEach(pair -> keys.add(pair.key()));
        }
      }
    } finally {
      reader.rollback();
    }
    return keys;
  }
}
