package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.DroppedKeys;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.server.node.Node;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The partitions of one tenant lie in one span of keys, whatever DDL has put them there.
@Tag("slow")
class TenantGroupTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String SHOP = " WITH (tenant_group = 'shop')";
  private static final String COLUMNS = " (tenant int, id int, v text, PRIMARY KEY (tenant, id))";

  private Connection c;

  @BeforeEach
  void connect() throws SQLException {
    c = CLUSTER.connect(0);
    run(c, "DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
  }

  @AfterEach
  void close() throws SQLException {
    c.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          HASH  | int     | bigint     | WITH (MODULUS 4, REMAINDER 1) | WITH (MODULUS 4, REMAINDER 1) | WITH (MODULUS 4, REMAINDER 2)
          LIST  | int2    | int8       | IN (1, NULL, -2)              | IN (-2, 1, NULL)              | IN (3)
          LIST  | text    | varchar(9) | IN ('a')                      | IN ('a')                      | IN ('A')
          LIST  | numeric | numeric    | IN (1.0)                      | IN (1.00)                     | IN (10)
          RANGE | int     | bigint     | FROM (MINVALUE) TO (5)        | FROM (MINVALUE) TO (5)        | FROM (5) TO (MAXVALUE)
          """)
  void equalBoundsFormAGroup(
      String strategy, String type, String otherType, String bound, String equal, String other)
      throws SQLException {
    String by = ") PARTITION BY " + strategy + " (tenant)";
    assertThat(
            notices(
                "CREATE TABLE a (tenant " + type + by + SHOP,
                "CREATE TABLE b (note text, tenant " + otherType + by + SHOP,
                "CREATE TABLE x (tenant " + type + by + " WITH (tenant_group = other)",
                "CREATE TABLE a1 PARTITION OF a FOR VALUES " + bound,
                "CREATE TABLE b1 PARTITION OF b FOR VALUES " + equal,
                "CREATE TABLE b2 PARTITION OF b FOR VALUES " + other,
                "CREATE TABLE x1 PARTITION OF x FOR VALUES " + bound))
        .isEmpty();

    assertThat(group("a1")).isEqualTo(group("b1"));
    assertThat(List.of(group("a1"), group("b2"), group("x1"), GroupKeys.NONE))
        .doesNotHaveDuplicates();
    assertThat(rows(c, "SELECT relname, reloptions FROM pg_class WHERE relname IN ('a', 'a1')"))
        .containsExactlyInAnyOrder("a|{tenant_group=shop}", "a1|null");
  }

  @Test
  void allKeysOfATenantLieInItsGroup() throws SQLException {
    createShop("orders");
    run(
        c,
        "CREATE TABLE lines (tenant int, id int, n int, tags int[], FOREIGN KEY (tenant, id)"
            + " REFERENCES orders ON UPDATE CASCADE ON DELETE CASCADE) PARTITION BY LIST (tenant)"
            + SHOP,
        "CREATE TABLE lines_1 PARTITION OF lines FOR VALUES IN (1) PARTITION BY RANGE (n)",
        "CREATE TABLE lines_1_all PARTITION OF lines_1 DEFAULT",
        "CREATE TABLE lines_2 PARTITION OF lines FOR VALUES IN (2)",
        "CREATE INDEX ON lines USING gin (tags)",
        "CREATE INDEX ON orders (v)",
        "INSERT INTO orders VALUES (1, 1, 'a'), (1, 2, 'b'), (2, 3, 'c')",
        "INSERT INTO lines VALUES (1, 1, 1, '{7}'), (1, 2, 1, '{8}'), (2, 3, 1, '{7}')",
        "UPDATE orders SET tenant = 2 WHERE id = 2");

    assertThat(group("lines_1_all")).isEqualTo(group("orders_1")).isNotEqualTo(GroupKeys.NONE);
    for (String leaf : List.of("orders_1", "lines_1_all", "orders_2", "lines_2")) {
      assertThat(keys(table(leaf).storageId().span())).hasSize(leaf.endsWith("2") ? 4 : 2);
      assertThat(keys(StorageId.ungrouped(table(leaf).id()).span())).isEmpty();
    }
    assertThat(rows(c, "SELECT id FROM lines WHERE tags @> '{7}' ORDER BY 1"))
        .containsExactly("1", "3");
    assertThat(rows(c, "SELECT * FROM orders WHERE v = 'b'")).containsExactly("2|2|b");
    assertFails("INSERT INTO lines VALUES (1, 3)", "23503");
    assertThat(rows(c, "SELECT pg_total_relation_size('orders_2') > 0")).containsExactly("t");
    assertIntact("orders", "lines");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20, 8000})
  void anAttachedTableMovesWithItsIndexes(int count) throws SQLException {
    createShop("orders");
    run(
        c,
        "CREATE TABLE lines" + COLUMNS + " PARTITION BY LIST (tenant)" + SHOP,
        "CREATE INDEX ON lines (v)",
        "CREATE TABLE t (gone int, v text, id int NOT NULL, tenant int NOT NULL)",
        "INSERT INTO t SELECT 0, md5(g::text), g, 1 FROM generate_series(1, " + count + ") g",
        "ALTER TABLE t DROP gone",
        "CREATE UNIQUE INDEX ON t (upper(v)) WHERE id > 10");
    String all = "SELECT id, v FROM t ORDER BY id";
    List<String> before = rows(c, all);
    String attach = "ALTER TABLE lines ATTACH PARTITION t FOR VALUES IN (1)";

    run(c, "BEGIN", "SAVEPOINT s", attach, "ROLLBACK TO s", attach, "ROLLBACK");
    assertThat(group("t")).isEqualTo(GroupKeys.NONE);
    assertThat(rows(c, all)).isEqualTo(before);
    run(c, attach);

    assertThat(group("t")).isEqualTo(group("orders_1"));
    assertThat(rows(c, all)).isEqualTo(before);
    assertThat(table("t").hasImplicitKey()).isFalse();
    assertIntact("lines");
  }

  @Test
  void aDetachedTableStaysUntilItIsToldToLeave() throws SQLException {
    createShop("orders");
    run(c, "INSERT INTO orders VALUES (1, 1, 'a')");
    KeySpan rows = rowsOf("orders_1");

    run(
        c,
        "ALTER TABLE orders DETACH PARTITION orders_1 CONCURRENTLY",
        "ALTER TABLE orders_1 ADD CHECK (id > 0)",
        "ALTER TABLE orders ATTACH PARTITION orders_1 FOR VALUES IN (1)",
        "ALTER TABLE orders DETACH PARTITION orders_1");
    assertThat(rowsOf("orders_1")).isEqualTo(rows);

    run(c, "ALTER TABLE orders_1 RESET (tenant_group)");
    assertThat(group("orders_1")).isEqualTo(GroupKeys.NONE);
    assertThat(rows(c, "TABLE orders_1")).containsExactly("1|1|a");
  }

  @Test
  void setAndResetMoveTheRowsUnseen() throws SQLException {
    createShop("orders");
    run(
        c,
        "CREATE TABLE t" + COLUMNS + " PARTITION BY LIST (tenant)",
        "CREATE TABLE t_1 PARTITION OF t FOR VALUES IN (1) PARTITION BY HASH (id)",
        "CREATE TABLE t_1_0 PARTITION OF t_1 FOR VALUES WITH (MODULUS 1, REMAINDER 0)",
        "CREATE TABLE child (tenant int, id int, FOREIGN KEY (tenant, id) REFERENCES t)",
        "INSERT INTO t VALUES (1, 1, 'a')",
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE division_by_zero;"
            + " END'",
        "CREATE TRIGGER f BEFORE INSERT OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION f()",
        "CREATE ROLE mover LOGIN",
        "GRANT USAGE ON SCHEMA public TO mover",
        "ALTER TABLE t OWNER TO mover");
    String past = rows(c, "SELECT massif_cluster_time()").getFirst();
    try (Connection other = CLUSTER.connect(0, "mover", "massif?prepareThreshold=1");
        PreparedStatement read = other.prepareStatement("SELECT v FROM t WHERE id = 1")) {
      assertThat(read.executeQuery().next()).isTrue();
      assertThatThrownBy(() -> run(other, "ALTER TABLE t SET (tenant_group = shop)"))
          .hasMessageContaining("must be owner of table t_1");
      run(
          c,
          "ALTER TABLE t_1 OWNER TO mover",
          "ALTER TABLE t_1_0 OWNER TO mover, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
      run(other, "ALTER TABLE t SET (tenant_group = shop)");
      assertThat(group("t_1_0")).isEqualTo(group("orders_1"));

      run(c, "UPDATE t SET v = 'b'", "INSERT INTO child VALUES (1, 1)");
      run(c, "ALTER TABLE t RESET (tenant_group), ADD w float8 DEFAULT random()");
      run(c, "UPDATE t SET v = 'c'");
      assertThat(group("t_1_0")).isEqualTo(GroupKeys.NONE);
      try (var result = read.executeQuery()) {
        assertThat(result.next()).isTrue();
        assertThat(result.getString(1)).isEqualTo("c");
      }
    }
    assertThat(rows(c, "SELECT v FROM t AS OF SYSTEM TIME '" + past + "'")).containsExactly("a");
    assertIntact("t", "child");
  }

  @Test
  void anOldSnapshotLosesNoRow() throws SQLException {
    createShop("orders");
    try (Connection other = CLUSTER.connect(0)) {
      run(c, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT * FROM orders");
      run(other, "INSERT INTO orders VALUES (1, 1, 'late')");
      assertFails("ALTER TABLE orders RESET (tenant_group); COMMIT", "40001");
    }
  }

  @Test
  void rewritesStayInTheGroupAndLeaveNothingBehind() throws SQLException {
    createShop("orders");
    long group = group("orders_1");
    StorageId ungrouped = StorageId.ungrouped(table("orders_1").id());
    String fill = "INSERT INTO orders SELECT 1, g, g FROM generate_series(1, 5) g";
    run(c, fill, "ALTER TABLE orders RESET (tenant_group)");
    run(c, "ALTER TABLE orders SET (tenant_group = shop)", "TRUNCATE orders", fill);
    run(
        c,
        "CREATE INDEX ON orders (v)",
        "REINDEX TABLE orders",
        "ALTER TABLE orders ALTER id TYPE numeric",
        "ALTER TABLE orders ALTER v TYPE int USING v::int",
        "ALTER TABLE orders DROP CONSTRAINT orders_pkey",
        "ALTER TABLE orders ADD PRIMARY KEY (id, tenant)",
        "ALTER TABLE orders RENAME TO renamed");
    assertThat(group("orders_1")).isEqualTo(group);
    assertThat(rows(c, "SELECT sum(v) FROM renamed")).containsExactly("15");
    assertIntact("renamed");
    StorageId grouped = table("orders_1").storageId();

    run(c, "DROP TABLE renamed");
    List<KeySpan> dropped =
        Each.map(keys(KeySpan.prefix(CatalogKeys.DROPPED)), DroppedKeys::spanOf);
    for (StorageId each : List.of(ungrouped, grouped)) {
      assertThat(keys(each.span()))
          .isNotEmpty()
          .allMatch(key -> Each.any(dropped, it -> it.contains(key)));
    }
  }

  @Test
  void whatCannotBeGroupedIsRefusedOrNamed() throws SQLException {
    createShop("orders");
    assertFails("CREATE TABLE t (a int)" + SHOP, "22023");
    assertFails("CREATE TABLE t" + SHOP + " AS SELECT 1", "22023");
    assertFails("CREATE TEMP TABLE t (a int) PARTITION BY LIST (a)" + SHOP, "22023");
    assertFails(
        "CREATE TABLE t PARTITION OF orders DEFAULT PARTITION BY LIST (id)" + SHOP, "22023");
    assertFails("ALTER TABLE orders_1 SET (tenant_group = shop)", "22023");
    assertFails("ALTER TABLE orders SET (tenant_group = a, tenant_group = b)", "22023");
    assertFails("CREATE TABLE t (a int) PARTITION BY HASH (a)" + SHOP, "42P17");
    assertFails("CREATE TABLE t (a text) PARTITION BY LIST (a)" + SHOP, "42P17");
    assertThatThrownBy(() -> run(c, "CREATE TABLE t (a text) PARTITION BY HASH (a)" + SHOP))
        .hasMessageContainingAll("partitioned by HASH (text)", "by LIST (integer)");
    assertFails("ALTER TABLE orders SET (local_reads)", "22023");
    assertFails("CREATE TABLE t (a int) WITH (local_reads = maybe)", "22023");

    assertThat(
            notices(
                "CREATE TABLE t (a int) PARTITION BY LIST (a)" + SHOP,
                "CREATE TABLE t_12 PARTITION OF t FOR VALUES IN (1, 2)",
                "BEGIN",
                "CREATE TABLE t_rest PARTITION OF t DEFAULT",
                "CREATE TABLE orders_rest PARTITION OF orders DEFAULT",
                "ALTER TABLE t_rest CONFIGURE ZONE USING gc.ttlseconds = 7200",
                "ALTER TABLE orders_rest CONFIGURE ZONE USING gc.ttlseconds = 7200",
                "ROLLBACK"))
        .containsExactly(
            "partitions \"t_12\" and \"orders_1\" have tenants in common, but are not kept"
                + " together",
            "tables \"t_rest\" and \"orders_rest\" of one tenant group are placed differently");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " = ''", " = ' '", " = true", " = 'False'", " = off", " = NULL"})
  void aGroupNeedsAName(String value) throws SQLException {
    createShop("orders");
    String option = "(tenant_group" + value + ")";
    for (String sql :
        List.of(
            "CREATE TABLE t (a int) PARTITION BY LIST (a) WITH " + option,
            "ALTER TABLE orders SET " + option)) {
      assertFails(sql, "22023");
      assertThatThrownBy(() -> run(c, sql)).hasMessageContaining("requires the name of");
    }
  }

  @Test
  void theDefaultGroupNeedsAName() throws SQLException {
    assertFails("SET default_tenant_group = off", "22023");
    assertFails("ALTER DATABASE massif SET default_tenant_group = true", "22023");
    run(c, "SET default_tenant_group = ''", "SET default_tenant_group = office");
    assertFails("CREATE TABLE t (a int) WITH (tenant_group = '')", "22023");
  }

  @Test
  void aParameterThatWouldChangeNothingIsRefused() throws SQLException {
    createShop("orders");
    run(c, "ALTER TABLE orders_1 SET (local_reads)");
    assertThatThrownBy(() -> run(c, "ALTER TABLE orders_1 RESET (tenant_group)"))
        .hasMessageContaining("cannot reset parameter \"tenant_group\" for \"orders_1\"")
        .hasMessageContaining("reset the parameter for \"orders\"");
    assertFails("ALTER TABLE orders_1 SET (tenant_group = '')", "22023");
    assertFails("ALTER TABLE orders RESET (tenant_group = other)", "42601");
    assertFails("ALTER TABLE orders RESET (local_reads)", "22023");
    assertFails("ALTER TABLE orders SET (local_reads = false)", "22023");
    for (String name : List.of("tenant_group", "local_reads")) {
      for (String sql :
          List.of(
              "ALTER INDEX orders_pkey SET (%s = yes)",
              "ALTER INDEX orders_1_pkey RESET (%s)",
              "CREATE INDEX ON orders (v) WITH (%s = yes)",
              "CREATE INDEX ON orders_1 USING gin ((ARRAY[v])) WITH (%s = yes)",
              "ALTER TABLE orders_1 ADD UNIQUE (v) WITH (%s = yes)",
              "CREATE TABLE t (a int, PRIMARY KEY (a) WITH (%s = yes))")) {
        assertFails(sql.formatted(name), "22023");
      }
    }
    String options = "SELECT relname, reloptions FROM pg_class WHERE reloptions <> '{}' ORDER BY 1";
    assertThat(rows(c, options))
        .containsExactly("orders|{tenant_group=shop}", "orders_1|{local_reads=true}");
    run(c, "ALTER TABLE orders_1 RESET (local_reads)");
    assertThat(rows(c, options)).containsExactly("orders|{tenant_group=shop}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          LIST  | int         | IN (7)                      | 7
          LIST  | int         | IN (7)                      | 7::bigint
          LIST  | int         | IN (7)                      | '7'
          LIST  | int         | IN (NULL)                   | NULL::int
          LIST  | int         | IN (NULL)                   | NULL
          LIST  | bigint      | IN (5000000000)             | 5000000000
          LIST  | numeric     | IN (1.5)                    | 1.50
          LIST  | bool        | IN (true)                   | true
          LIST  | text        | IN ('a')                    | 'a'::char(3)
          LIST  | date        | IN ('2024-02-03')           | date '2024-02-03'
          LIST  | uuid        | IN (md5('a')::uuid)         | md5('a')::uuid
          RANGE | int, b text | FROM (7, 'e,') TO (7, 'e-') | ROW(7, 'e,u')
          """)
  void aKeyOfItsOwnTypeFindsItsGroup(String strategy, String columns, String bound, String key)
      throws SQLException {
    String by = strategy + (columns.contains(",") ? " (a, b)" : " (a)");
    run(
        c,
        "CREATE TABLE t (a " + columns + ") PARTITION BY " + by + SHOP,
        "CREATE TABLE t_own PARTITION OF t FOR VALUES " + bound,
        "CREATE TABLE t_rest PARTITION OF t DEFAULT");
    for (String name : List.of("'shop'", "NULL")) {
      assertThat(rows(c, "SELECT group_id FROM massif_tenant_node(" + name + ", " + key + ")"))
          .containsExactly(Long.toString(group("t_own")));
    }
  }

  @Test
  void aKeyCanBeAParameterOfAnyType() throws SQLException {
    createShop("orders");
    for (int type : List.of(Types.INTEGER, Types.BIGINT, Types.VARCHAR, Types.OTHER)) {
      try (PreparedStatement ask =
          c.prepareStatement("SELECT group_id FROM massif_tenant_node('shop', ?)")) {
        ask.setObject(1, "2", type);
        try (var row = ask.executeQuery()) {
          assertThat(row.next()).isTrue();
          assertThat(row.getLong(1)).isEqualTo(group("orders_2"));
        }
      }
    }
    assertFails("SELECT massif_tenant_node('shop', 1.5)", "22P02");
    assertFails("SELECT massif_tenant_node('shop', gen_random_uuid())", "22P02");
  }

  @Test
  void theSettingGroupsTheTablesThatItSuits() throws SQLException {
    assertThat(
            notices(
                "SET default_tenant_group = shop",
                "CREATE TABLE log (day date) PARTITION BY RANGE (day)",
                "CREATE TABLE a" + COLUMNS + " PARTITION BY LIST (tenant)",
                "CREATE TABLE hashed (a int) PARTITION BY HASH (a)",
                "CREATE TABLE apart (a int) PARTITION BY LIST (a) WITH (tenant_group = '')",
                "CREATE TABLE plain (a int)",
                "CREATE TABLE a_1" + COLUMNS + " PARTITION BY LIST (id)",
                "CREATE TABLE a_1_5 PARTITION OF a_1 FOR VALUES IN (5)",
                "INSERT INTO a_1 VALUES (1, 5, 'x')",
                "ALTER TABLE a ATTACH PARTITION a_1 FOR VALUES IN (1)"))
        .containsExactly(
            "table \"log\" does not join tenant group \"shop\"",
            "table \"hashed\" does not join tenant group \"shop\"");
    createShop("orders");

    assertThat(group("a_1_5")).isEqualTo(group("orders_1"));
    assertThat(rows(c, "TABLE a")).containsExactly("1|5|x");
    assertThat(rows(c, "SELECT relname FROM pg_class WHERE reloptions = '{tenant_group=shop}'"))
        .containsExactlyInAnyOrder("a", "orders");
  }

  @Test
  void dumpsOfPostgresKeepTheGroups(@TempDir Path folder) throws Exception {
    for (String name : List.of("lines", "orders")) {
      createShop(name);
      run(
          c,
          "ALTER TABLE " + name + " SET (tenant_group = 'It''s, (a) \"shop\"')",
          "INSERT INTO " + name + " VALUES (1, 1, 'a'), (2, 2, 'b')");
    }
    run(
        c,
        "ALTER TABLE lines ADD FOREIGN KEY (tenant, id) REFERENCES orders",
        "CREATE TABLE item (id int) WITH (local_reads)",
        "CREATE DATABASE plain",
        "CREATE DATABASE custom");
    String options = "SELECT relname, reloptions FROM pg_class WHERE reloptions <> '{}' ORDER BY 1";
    List<String> declared = rows(c, options);
    long original = group("orders_1");
    String file = folder.resolve("dump").toString();

    call(folder, "pg_dump", "massif", "-f", file);
    call(folder, "psql", "plain", "-X", "-v", "ON_ERROR_STOP=1", "-f", file);
    call(folder, "pg_dump", "massif", "-Fc", "-f", file);
    call(folder, "pg_restore", "custom", "--exit-on-error", file);

    for (String database : List.of("plain", "custom")) {
      c.close();
      c = CLUSTER.connect(0, "massif", database);
      assertThat(rows(c, options)).hasSize(3).isEqualTo(declared);
      assertThat(group("orders_1")).isEqualTo(group("lines_1")).isNotIn(original, GroupKeys.NONE);
      assertThat(rows(c, "SELECT * FROM orders NATURAL JOIN lines")).hasSize(2);
      assertIntact("orders", "lines");
    }
  }

  private static void call(Path folder, String program, String database, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>();
    command.add(ThrowawayPostgres.program(program).orElseThrow().toString());
    command.addAll(List.of("-h", "127.0.0.1", "-U", "massif", "-d", database));
    command.addAll(List.of("-p", Integer.toString(CLUSTER.running().sqlPort(0))));
    command.addAll(List.of(arguments));
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    assertThat(process.waitFor()).as(Files.readString(log)).isZero();
  }

  private void createShop(String name) throws SQLException {
    run(c, "CREATE TABLE " + name + COLUMNS + " PARTITION BY LIST (tenant)" + SHOP);
    for (int i = 1; i <= 2; i++) {
      run(c, "CREATE TABLE %s_%d PARTITION OF %s FOR VALUES IN (%d)".formatted(name, i, name, i));
    }
  }

  private static Node node() {
    return requireNonNull(CLUSTER.running().nodes().getFirst().node());
  }

  private TableDescriptor table(String name) throws SQLException {
    long id = Long.parseLong(rows(c, "SELECT '" + name + "'::regclass::oid").getFirst());
    return node().services().catalog().latest().table(id).orElseThrow();
  }

  private long group(String name) throws SQLException {
    return GroupKeys.group(rowsOf(name).start());
  }

  private KeySpan rowsOf(String name) throws SQLException {
    TableDescriptor table = table(name);
    return table.storageId().span(table.primary().id());
  }

  private static List<Key> keys(KeySpan span) {
    Transaction reader = node().services().transactions().begin(IsolationLevel.SERIALIZABLE, true);
    try {
      return Each.map(JobTransactions.scan(reader, ScanSpec.all(span)), KeyValue::key);
    } finally {
      reader.rollback();
    }
  }

  private List<String> notices(String... statements) throws SQLException {
    List<String> notices = new ArrayList<>();
    for (String sql : statements) {
      try (Statement statement = c.createStatement()) {
        statement.execute(sql);
        for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
          notices.add(it.getMessage());
        }
      }
    }
    return notices;
  }

  private void assertIntact(String... tables) throws SQLException {
    for (String table : tables) {
      assertThat(rows(c, "CHECK TABLE " + table)).isEmpty();
    }
  }

  private void assertFails(String sql, String state) {
    assertThatThrownBy(() -> run(c, sql), sql)
        .isInstanceOfSatisfying(
            SQLException.class, it -> assertThat(it.getSQLState()).as(sql).isEqualTo(state));
  }
}
