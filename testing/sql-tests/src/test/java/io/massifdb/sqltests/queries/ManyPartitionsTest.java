package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqltests.TestCluster;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A statement of one tenant locks, reads, allocates and plans as much among many partitions as
/// among a few. `-Dmassif.partitions=500` tries more.
@Tag("slow")
class ManyPartitionsTest {
  private static final int MANY = Integer.getInteger("massif.partitions", 64);
  private static final int TENANT = 3;

  /// Each `?` is the tenant.
  private static final List<String> STATEMENTS =
      List.of(
          "SELECT * FROM orders WHERE tenant = ? AND id = 1",
          "SELECT count(*) FROM orders WHERE tenant = ? AND total > ?",
          "SELECT * FROM orders WHERE tenant = ? AND total > 2 ORDER BY id LIMIT 1 FOR UPDATE",
          "INSERT INTO lines VALUES (?, 1, 9)",
          "INSERT INTO orders VALUES (?, 1, 0) ON CONFLICT (tenant, id) DO UPDATE SET total = 7",
          "UPDATE orders SET total = 0 WHERE tenant = ? AND id = 1",
          "UPDATE orders SET id = id + 1000 WHERE tenant = ? AND id <= 2",
          "DELETE FROM orders WHERE tenant = ? AND id = 1",
          "DELETE FROM orders WHERE tenant = ? AND id <= 3",
          "SELECT * FROM orders o JOIN lines l ON (l.tenant, l.id) = (o.tenant, o.id)"
              + " WHERE o.tenant = ? AND o.id < 3",
          "SELECT * FROM orders o LEFT JOIN lines l USING (tenant, id)"
              + " LEFT JOIN orders p ON p.tenant = l.tenant AND p.id = l.n"
              + " WHERE o.tenant = ? AND o.id < 3",
          "SELECT * FROM orders o WHERE tenant = ? AND id < 3 AND NOT EXISTS"
              + " (SELECT FROM lines l WHERE l.tenant = o.tenant AND l.id = o.id)",
          "WITH o AS (INSERT INTO orders VALUES (?, 900, 0) RETURNING *)"
              + " INSERT INTO lines SELECT tenant, id, 1 FROM o",
          "MERGE INTO orders o USING (VALUES (1)) v (id) ON o.tenant = ? AND o.id = v.id"
              + " WHEN MATCHED THEN UPDATE SET total = 0",
          "SELECT * FROM totals(?)",
          "SET CONSTRAINTS ALL DEFERRED; INSERT INTO lines VALUES (?, 900, 1);"
              + " INSERT INTO orders VALUES (?, 900, 0); SET CONSTRAINTS ALL IMMEDIATE",
          "SET LOCAL ROLE app; SELECT set_config('app.tenant', ?::text, true);"
              + " SELECT * FROM orders WHERE id = 1; RESET ROLE",
          "INSERT INTO events VALUES (?, 1)",
          "DELETE FROM events WHERE tenant = ? AND day = 1",
          "SELECT * FROM events WHERE tenant = ? ORDER BY day LIMIT 1");

  @AutoClose private static final EmbeddedCluster CLUSTER = EmbeddedCluster.start(1, 0, 0, null);

  @BeforeAll
  static void create() throws SQLException {
    TestCluster.stopShared();
    try (Connection c = connect("public")) {
      run(c, "CREATE ROLE app");
    }
    create("few", 8);
    create("many", MANY);
  }

  private static void create(String schema, int tenants) throws SQLException {
    try (Connection c = connect(schema)) {
      c.setAutoCommit(false);
      run(
          c,
          "CREATE SCHEMA " + schema,
          """
          CREATE TABLE orders (tenant int, id int, total int, PRIMARY KEY (tenant, id))
            PARTITION BY LIST (tenant);
          CREATE TABLE lines (tenant int, id int, n int, PRIMARY KEY (tenant, id, n),
            FOREIGN KEY (tenant, id) REFERENCES orders
              ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE) PARTITION BY LIST (tenant);
          CREATE TABLE events (tenant int, day int) PARTITION BY LIST (tenant);
          CREATE FUNCTION totals(t int) RETURNS SETOF int LANGUAGE plpgsql AS
            'BEGIN RETURN QUERY SELECT total FROM orders WHERE tenant = t AND id = 1; END';
          CREATE FUNCTION counted() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN UPDATE orders SET total = total + 1 WHERE tenant = NEW.tenant AND id = 1;
             RETURN NULL; END';
          ALTER TABLE orders ENABLE ROW LEVEL SECURITY;
          CREATE POLICY own ON orders USING (tenant = current_setting('app.tenant')::int);
          GRANT SELECT ON orders TO app
          """,
          "GRANT USAGE ON SCHEMA " + schema + " TO app");
      for (int t = 0; t < tenants; t++) {
        run(
            c,
            """
            CREATE TABLE orders_# PARTITION OF orders FOR VALUES IN (#);
            CREATE TABLE lines_# PARTITION OF lines FOR VALUES IN (#);
            CREATE TABLE events_# PARTITION OF events FOR VALUES IN (#) PARTITION BY RANGE (day);
            CREATE TABLE early_# PARTITION OF events_# FOR VALUES FROM (0) TO (9)
            """
                .replace("#", Integer.toString(t)));
      }
      run(c, "CREATE TRIGGER t AFTER INSERT ON events FOR EACH ROW EXECUTE FUNCTION counted()");
      c.commit();
      // Each tenant has totals of its own, so that a bound means something else in each partition.
      run(
          c,
          "INSERT INTO orders SELECT t, i, t + i / 10 FROM generate_series(0, %d) t,"
                  .formatted(tenants - 1)
              + " generate_series(1, 20) i",
          "INSERT INTO lines SELECT tenant, id, 1 FROM orders");
      c.commit();
      c.setAutoCommit(true);
      run(c, "ANALYZE orders, lines");
    }
  }

  private static Connection connect(String schema) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/massif?prepareThreshold=1&currentSchema=%s"
            .formatted(CLUSTER.sqlPort(0), schema),
        "massif",
        "");
  }

  private static void execute(Connection c, String sql, int tenant) throws SQLException {
    try (PreparedStatement statement = c.prepareStatement(sql)) {
      for (int i = 1; i <= sql.chars().filter(it -> it == '?').count(); i++) {
        statement.setInt(i, tenant);
      }
      statement.execute();
    }
  }

  private static List<String> lockedPartitions(Connection c) throws SQLException {
    return rows(
        c,
        "SELECT DISTINCT relname FROM pg_locks JOIN pg_class ON oid = relation"
            + " WHERE pid = pg_backend_pid() AND relispartition");
  }

  private static Connection inTransactions(String schema, int isolation) throws SQLException {
    Connection c = connect(schema);
    c.setTransactionIsolation(isolation);
    c.setAutoCommit(false);
    return c;
  }

  /// No statement reads or writes a partition that it has not locked.
  @Test
  void aStatementLocksOnlyItsTenantsPartitions() throws SQLException {
    String large =
        "INSERT INTO orders SELECT ?, i, 0 FROM generate_series(100, 400) i;"
            + " INSERT INTO lines SELECT ?, i, 1 FROM generate_series(100, 400) i;"
            + " DELETE FROM orders WHERE tenant = ?";
    SoftAssertions all = new SoftAssertions();
    for (int isolation :
        List.of(Connection.TRANSACTION_SERIALIZABLE, Connection.TRANSACTION_READ_COMMITTED)) {
      try (Connection c = inTransactions("few", isolation)) {
        for (String sql : Stream.concat(STATEMENTS.stream(), Stream.of(large)).toList()) {
          execute(c, sql, TENANT);
          all.assertThat(lockedPartitions(c))
              .as("%s at level %d", sql, isolation)
              .isNotEmpty()
              .allMatch(it -> it.endsWith("_" + TENANT));
          c.rollback();
        }
      }
    }
    all.assertAll();
  }

  @Test
  void aStatementAllocatesNoMoreAmongManyPartitions() throws SQLException {
    SoftAssertions all = new SoftAssertions();
    int isolation = Connection.TRANSACTION_READ_COMMITTED;
    try (Connection few = inTransactions("few", isolation);
        Connection many = inTransactions("many", isolation)) {
      for (String sql : STATEMENTS) {
        long[] amongFew = new long[11];
        long[] amongMany = new long[amongFew.length];
        // The runs alternate, so that the compiler has come equally far for both.
        for (int i = 0; i < amongFew.length; i++) {
          amongFew[i] = bytes(few, sql);
          amongMany[i] = bytes(many, sql);
        }
        long least = Arrays.stream(amongFew).min().orElseThrow();
        long among = Arrays.stream(amongMany).min().orElseThrow();
        System.out.println(least + " and " + among + " bytes: " + sql);
        all.assertThat(among).as(sql).isLessThan(least + least / 10);
      }
    }
    all.assertAll();
  }

  /// Counts node and client together. The caller's minimum leaves out planning and background work.
  private static long bytes(Connection c, String sql) throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getTotalThreadAllocatedBytes();
    execute(c, sql, TENANT);
    c.rollback();
    return threads.getTotalThreadAllocatedBytes() - before;
  }

  private static long plans(Connection c, String alias) throws SQLException {
    String sql = "SELECT sum(plans) FROM pg_stat_statements WHERE query LIKE '% " + alias + " %'";
    return Long.parseLong(rows(c, sql).getFirst());
  }

  @Test
  void tenantsWithLikeValuesShareAPlan() throws SQLException {
    try (Connection c = connect("many")) {
      for (int t = 0; t < MANY; t++) {
        execute(c, "SELECT id FROM orders AS shared WHERE tenant = ? AND total > ?", t);
      }
      assertThat(plans(c, "shared")).isBetween(1L, 4L);
    }
  }

  @Test
  void aPlanOutlastsTheAnalysisOfOnePartitionButNotOfAll() throws SQLException {
    String sql = "SELECT id FROM lines AS lasting WHERE tenant = ?";
    try (Connection c = connect("many")) {
      execute(c, sql, TENANT);
      long planned = plans(c, "lasting");
      run(c, "ANALYZE lines_5");
      execute(c, sql, TENANT);
      assertThat(plans(c, "lasting")).isEqualTo(planned);
      run(c, "ANALYZE lines");
      execute(c, sql, TENANT);
      assertThat(plans(c, "lasting")).isGreaterThan(planned);
    }
  }

  @Test
  void aSettingThatChangesDuringTheStatementLocksItsPartitionToo() throws SQLException {
    try (Connection c = inTransactions("few", Connection.TRANSACTION_SERIALIZABLE)) {
      run(c, "SET LOCAL app.tenant = 1");
      assertThat(
              rows(
                  c,
                  "SELECT set_config('app.tenant', '2', true) UNION ALL SELECT tenant::text FROM"
                      + " orders WHERE tenant = current_setting('app.tenant')::int AND id = 1"))
          .containsExactly("2", "2");
      assertThat(lockedPartitions(c)).contains("orders_2");
    }
  }

  @Test
  void keysOfSeveralTenantsAreCheckedAndCascadedInEach() throws SQLException {
    try (Connection c = inTransactions("few", Connection.TRANSACTION_SERIALIZABLE)) {
      run(
          c,
          "INSERT INTO lines VALUES (1, 1, 2), (2, 1, 2)",
          "UPDATE orders SET id = 500 WHERE tenant IN (1, 2, 4) AND id = 1",
          "DELETE FROM orders WHERE tenant IN (1, 2, 4) AND id < 500");
      assertThat(lockedPartitions(c)).allMatch(it -> it.matches(".*_[124]"));
      assertThat(rows(c, "SELECT tenant || '/' || id FROM lines WHERE tenant IN (1, 2, 4)"))
          .containsExactlyInAnyOrder("1/500", "1/500", "2/500", "2/500", "4/500");
      assertThatThrownBy(() -> run(c, "INSERT INTO lines VALUES (1, 500, 3), (5, 500, 3)"))
          .hasMessageContaining("(tenant, id)=(5, 500) is not present");
    }
  }

  /// A value for one side of an outer join must reach the other only where that loses no row.
  @Test
  void outerJoinsKeepTheirRows() throws SQLException {
    String from = "SELECT count(*) || '/' || count(l.id) || '/' || count(p.id) FROM orders o ";
    try (Connection c = connect("few")) {
      assertThat(
              rows(
                  c,
                  from
                      + "LEFT JOIN lines l ON l.tenant = o.tenant AND l.id = o.id AND l.id < 6"
                      + " LEFT JOIN orders p ON p.tenant = l.tenant AND p.id = o.id"
                      + " WHERE o.tenant = 3"))
          .containsExactly("20/5/5");
      // The totals of tenant 3 are 3, 4 and 5. Only the first nine equal the tenant.
      assertThat(
              rows(
                  c,
                  from
                      + "LEFT JOIN lines l ON l.tenant = o.tenant AND l.tenant = o.total"
                      + " AND l.id = o.id LEFT JOIN orders p ON p.tenant = o.total AND p.id = o.id"
                      + " WHERE o.tenant = 3"))
          .containsExactly("20/9/20");
    }
  }
}
