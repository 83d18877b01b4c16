package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.KeyValues;
import io.massifdb.systemcatalog.table.SystemKey;
import io.massifdb.systemcatalog.table.SystemTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Reads of system tables by key, and rows that sessions share, give what a fresh scan gives.
class SystemKeysTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String SCHEMA =
      """
      CREATE SCHEMA shop;
      CREATE EXTENSION citext SCHEMA shop;
      CREATE EXTENSION pg_trgm;
      CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
      CREATE TYPE shop.mood AS ENUM ('low', 'high');
      CREATE DOMAIN shop.feeling AS shop.mood DEFAULT 'low' CONSTRAINT known CHECK (VALUE IS NOT NULL);
      CREATE TYPE span AS RANGE (subtype = float8);
      CREATE SEQUENCE shop.ticket;
      CREATE TABLE shop.customer (id serial PRIMARY KEY, mail shop.citext UNIQUE DEFERRABLE,
        gone int, mood shop.feeling, name text COLLATE caseless CONSTRAINT known CHECK (name <> ''));
      ALTER TABLE shop.customer DROP gone;
      CREATE TABLE customer (id int GENERATED ALWAYS AS IDENTITY, note text,
        ticket int8 DEFAULT nextval('shop.ticket'), twice int GENERATED ALWAYS AS (id * 2) STORED);
      CREATE INDEX ON customer USING gin (note gin_trgm_ops);
      CREATE INDEX ON customer (lower(note)) WHERE id > 0;
      CREATE STATISTICS shop.together ON note, ticket FROM customer;
      CREATE TABLE _customer (whole customer, many customer[]);
      CREATE TYPE __customer AS (whole customer, mood shop.mood);
      CREATE TABLE orders (id int PRIMARY KEY, buyer int REFERENCES shop.customer) PARTITION BY RANGE (id);
      CREATE TABLE orders_low PARTITION OF orders FOR VALUES FROM (0) TO (10) PARTITION BY HASH (id);
      CREATE TABLE shop.orders_leaf PARTITION OF orders_low FOR VALUES WITH (MODULUS 1, REMAINDER 0);
      CREATE TABLE line (of_order int REFERENCES orders);
      CREATE VIEW names AS SELECT id, name FROM shop.customer GROUP BY id;
      CREATE MATERIALIZED VIEW shop.counted AS SELECT count(*) FROM names;
      CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE FUNCTION shop.lower(c customer, m shop.mood DEFAULT 'low') RETURNS int8
        RETURN (SELECT count(*) FROM orders);
      CREATE FUNCTION near(int, int) RETURNS bool RETURN abs($1 - $2) < 2;
      CREATE OPERATOR === (function = near, leftarg = int, rightarg = int);
      CREATE TRIGGER touch BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION touch();
      CREATE CONSTRAINT TRIGGER late AFTER INSERT ON line FOR EACH ROW EXECUTE FUNCTION touch();
      CREATE POLICY own ON line USING (of_order IN (SELECT id FROM orders));
      COMMENT ON TABLE customer IS 'table';
      COMMENT ON COLUMN customer.note IS 'column';
      COMMENT ON INDEX shop.customer_pkey IS 'index';
      COMMENT ON CONSTRAINT known ON shop.customer IS 'check';
      COMMENT ON CONSTRAINT line_of_order_fkey ON line IS 'key';
      COMMENT ON TRIGGER late ON line IS 'trigger';
      COMMENT ON POLICY own ON line IS 'policy';
      COMMENT ON FUNCTION touch IS 'function';
      CREATE ROLE guest LOGIN
      """;

  private static CatalogSnapshot catalog;

  @BeforeAll
  static void createSchema() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, SCHEMA.split(";\n"));
      run(connection, "CREATE DATABASE other");
    }
    try (Connection connection = CLUSTER.connect(0, "massif", "other")) {
      run(connection, "CREATE TABLE customer (elsewhere int PRIMARY KEY)");
    }
    catalog =
        requireNonNull(CLUSTER.running().nodes().getFirst().node()).services().catalog().latest();
  }

  /// For a snapshot of which nothing has been built.
  private static SystemContext freshContext() {
    return new SystemContext(
        catalog.withVersion(catalog.version()),
        catalog.database("massif").orElseThrow().id(),
        "massif",
        List.of("public"),
        SystemState.empty());
  }

  static Stream<SystemTable> keyedTables() {
    return SystemTables.standard().all().stream().filter(it -> !it.keys().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("keyedTables")
  void everyKeyFindsTheRowsOfAScan(SystemTable table) {
    List<Integer> columns = IntStream.range(0, table.columns().size()).boxed().toList();
    SystemContext scanned = freshContext();
    List<List<@Nullable Object>> all = table.rows(scanned);
    assertThat(all).describedAs("the schema gives %s no row", table.name()).isNotEmpty();
    for (SystemKey key : table.keys()) {
      int column = table.columns().stream().map(it -> it.name()).toList().indexOf(key.column());
      Map<Object, List<String>> expected = new LinkedHashMap<>();
      for (List<@Nullable Object> row : all) {
        expected.computeIfAbsent(row.get(column), _ -> new ArrayList<>()).add(text(row));
      }
      expected.forEach((value, rows) -> {
        for (SystemContext context : List.of(freshContext(), scanned)) {
          assertThat(table.rows(context, columns, key, new KeyValues.OneOf(Set.of(value))))
              .describedAs("%s.%s = %s", table.name(), key.column(), value)
              .map(SystemKeysTest::text)
              .containsExactlyInAnyOrderElementsOf(rows);
        }
      });
    }
  }

  private static String text(List<@Nullable Object> row) {
    return Arrays.deepToString(row.toArray());
  }

  @Test
  void rowsAreBuiltOnceForASnapshot() {
    SystemTable table = SystemTables.standard().findInPgCatalog("pg_attribute").orElseThrow();
    SystemContext context = freshContext();
    List<@Nullable Object> first = table.rows(context).getLast();
    assertThat(table.rows(context).getLast()).isSameAs(first);
    assertThat(table.rows(freshContext()).getLast()).isEqualTo(first).isNotSameAs(first);
  }

  /// The second query hides the condition from the planner.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          pg_class     | oid = 'customer'::regclass                           | oid      | 1
          pg_class     | 1259 = oid                                           | oid      | 1
          pg_class     | oid::regclass IN ('line', 'line', 'pg_type', NULL)   | oid      | 2
          pg_class     | oid = ANY ('{1259,1247,NULL,7}'::oid[])              | oid      | 2
          pg_class     | relname = 'customer' OR relname = 'orders_pkey'      | relname  | 3
          pg_class     | relname::text = 'customer'                           | relname  | 2
          pg_class     | relname LIKE 'orders_l_w%'                           | relname  | 2
          pg_class     | relname LIKE '\\_\\_cust%'                           | relname  | 1
          pg_class     | relname LIKE 'pg\\_class'                            | relname  | 1
          pg_class     | relname ~ '^(line)$' COLLATE pg_catalog.default      | relname  | 1
          pg_class     | relname ~ '^(l.ne)$'                                 |          | 1
          pg_class     | relname LIKE '%stomer'                               |          | 4
          pg_class     | relname::varchar(4) = 'cust' AND relkind = 'r'       |          | 2
          pg_class     | relname = 'LINE' COLLATE caseless                    |          | 1
          pg_class     | relname::shop.citext OPERATOR(shop.=) 'LINE'         |          | 1
          pg_class     | relname = 'line' OR oid = 1259                       |          | 2
          pg_type      | typname IN ('int4', 'citext', 'hstore', '___customer') | typname | 3
          pg_attribute | attrelid = 'line'::regclass AND attnum > 0           | attrelid | 1
          """)
  void conditionsBecomeKeys(String table, String condition, @Nullable String key, int count)
      throws SQLException {
    String query = "SELECT t::text FROM " + table + " t WHERE %s ORDER BY 1";
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE TEMP TABLE new_version ()");
      assertThat(rows(connection, "EXPLAIN (COSTS OFF) " + query.formatted(condition)))
          .anyMatch(
              it -> it.endsWith("System Scan on " + table + (key == null ? "" : " by " + key)));
      assertThat(rows(connection, query.formatted(condition)))
          .hasSize(count)
          .isEqualTo(rows(connection, query.formatted("(" + condition + ")::int = 1")));
    }
  }

  @Test
  void aParameterMayBeAnyPattern() throws SQLException {
    try (Connection connection = CLUSTER.connect(0);
        PreparedStatement statement =
            connection.prepareStatement("SELECT count(*) FROM pg_tables WHERE tablename LIKE ?")) {
      List<Integer> counts = new ArrayList<>();
      for (String pattern : Arrays.asList("line", "%ine", "_customer", "orders%", "", null)) {
        statement.setString(1, pattern);
        try (ResultSet result = statement.executeQuery()) {
          result.next();
          counts.add(result.getInt(1));
        }
      }
      assertThat(counts).containsExactly(1, 1, 1, 3, 0, 0);
      assertThatThrownBy(
              () -> rows(connection, "SELECT 1 FROM pg_class WHERE oid = 'no'::regclass"))
          .hasFieldOrPropertyWithValue("SQLState", "42P01");
    }
  }

  @Test
  void uncommittedChangesShowOnlyInTheirTransaction() throws SQLException {
    String query = "SELECT relname FROM pg_class WHERE relname IN ('line', 'renamed')";
    String scan = "SELECT relname FROM pg_class WHERE relname || '' IN ('line', 'renamed')";
    try (Connection writer = CLUSTER.connect(0);
        Connection reader = CLUSTER.connect(0)) {
      for (String sql : List.of(query, scan)) {
        assertThat(rows(writer, sql)).containsExactly("line");
        run(writer, "BEGIN", "SAVEPOINT s", "ALTER TABLE line RENAME TO renamed");
        assertThat(rows(writer, sql)).containsExactly("renamed");
        assertThat(rows(reader, sql)).containsExactly("line");
        run(writer, "ROLLBACK TO s");
        assertThat(rows(writer, sql)).containsExactly("line");
        run(writer, "COMMIT");
      }
    }
  }

  @Test
  void eachSessionGetsItsOwnValues() throws SQLException {
    String defaults =
        "SELECT column_default FROM information_schema.columns"
            + " WHERE table_name = 'customer' AND column_name = 'ticket'";
    String last = "SELECT last_value FROM pg_sequences WHERE sequencename = 'ticket'";
    try (Connection owner = CLUSTER.connect(0);
        Connection guest = CLUSTER.connect(0, "guest", "massif")) {
      assertThat(rows(guest, defaults)).isEmpty();
      run(owner, "GRANT SELECT (ticket) ON customer TO guest", "SET search_path = shop");
      assertThat(rows(owner, defaults)).containsExactly("nextval('ticket'::regclass)");
      assertThat(rows(guest, defaults)).containsExactly("nextval('shop.ticket'::regclass)");
      assertThat(rows(owner, last)).containsExactly("null");
      run(owner, "SELECT setval('ticket', 7)");
      assertThat(rows(owner, last)).containsExactly("7");
      assertThat(rows(guest, last)).containsExactly("null");
    }
  }

  @Test
  void statisticsAreCurrent() throws SQLException {
    String tuples = "SELECT reltuples::int FROM pg_class WHERE relname = 'measured'";
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE TABLE measured (i int)");
      assertThat(rows(connection, tuples)).containsExactly("-1");
      run(connection, "INSERT INTO measured VALUES (1), (2)", "ANALYZE measured");
      assertThat(rows(connection, tuples)).containsExactly("2");
    }
  }
}
