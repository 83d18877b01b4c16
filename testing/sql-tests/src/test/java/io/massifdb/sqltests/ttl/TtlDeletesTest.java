package io.massifdb.sqltests.ttl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.ttl.Ttls.BY_E;
import static io.massifdb.sqltests.ttl.Ttls.FUTURE;
import static io.massifdb.sqltests.ttl.Ttls.OFTEN;
import static io.massifdb.sqltests.ttl.Ttls.PAST;
import static io.massifdb.sqltests.ttl.Ttls.awaitRows;
import static io.massifdb.sqltests.ttl.Ttls.awaitStatus;
import static io.massifdb.sqltests.ttl.Ttls.status;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqlengine.ttl.TtlCounters;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which rows the job of a TTL deletes, with whose rights, and what others see of it.
@Tag("slow")
@Timeout(90)
class TtlDeletesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static Connection sql;

  @BeforeAll
  static void connect() throws SQLException {
    sql = CLUSTER.connect(0);
    Ttls.hurry(sql);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    sql.close();
  }

  @Test
  void theRowsOfHeirsDoNotExpireWithTheirParents() throws SQLException {
    run(
        sql,
        "CREATE TABLE elder (id int PRIMARY KEY, e timestamptz)",
        "CREATE TABLE heir () INHERITS (elder)",
        "INSERT INTO heir VALUES (1, " + Ttls.PAST + ")",
        "INSERT INTO elder TABLE heir",
        "ALTER TABLE elder SET (" + Ttls.BY_E + ")");
    Ttls.awaitRows(sql, "SELECT tableoid::regclass FROM elder", "heir");
    run(sql, "DROP TABLE elder CASCADE");
  }

  @Test
  void rowsExpireUnderEveryKindOfKey() throws SQLException {
    List<String> keys =
        List.of(
            "id int",
            "id int PRIMARY KEY",
            "id int PRIMARY KEY DEFERRABLE",
            "id numeric PRIMARY KEY",
            "id text COLLATE \"en-x-icu\" PRIMARY KEY",
            "id citext PRIMARY KEY",
            "id int, k char(3) DEFAULT 'k', PRIMARY KEY (k, id)");
    run(sql, "CREATE EXTENSION citext");
    for (int i = 0; i < keys.size(); i++) {
      run(
          sql,
          "CREATE TABLE keyed%d (e timestamptz, %s) WITH (%s, ttl_select_batch_size = 7)"
              .formatted(i, keys.get(i), BY_E),
          "INSERT INTO keyed%d SELECT (ARRAY[%s, %s, NULL, '-infinity', 'infinity'])[g %% 5 + 1], g"
                  .formatted(i, PAST, FUTURE)
              + " FROM generate_series(1, 100) g");
    }
    for (int i = 0; i < keys.size(); i++) {
      awaitRows(sql, "SELECT count(*), count(*) FILTER (WHERE e < now()) FROM keyed" + i, "60|0");
      assertThat(rows(sql, "CHECK TABLE keyed" + i)).isEmpty();
      run(sql, "DROP TABLE keyed" + i);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          e                                      | (e)
          e                                      | (e DESC, id)
          e                                      | (e) WHERE e IS NOT NULL
          e + interval '1 day'                   | (e)
          (e AT TIME ZONE 'UTC')::date::timestamp AT TIME ZONE 'Asia/Tokyo' | (e)
          to_timestamp(seconds)                  | (seconds)
          CASE WHEN id > 0 THEN e END            | ((CASE WHEN id > 0 THEN e END))
          """)
  void anIndexSparesTheRowsThatStay(String expression, String index) throws SQLException {
    run(
        sql,
        "CREATE TABLE indexed (id int PRIMARY KEY, e timestamptz, seconds bigint)",
        "CREATE INDEX ON indexed " + index,
        "INSERT INTO indexed SELECT g, e, extract(epoch FROM e) FROM generate_series(1, 3000) g,"
            + " LATERAL (SELECT CASE WHEN g %% 100 = 0 THEN %s WHEN g %% 2 = 0 THEN %s END AS e) t"
                .formatted(PAST, FUTURE));
    TtlCounters counters = CLUSTER.running().nodes().getFirst().node().ttls().counters();
    long before = counters.read();
    run(
        sql,
        "ALTER TABLE indexed SET (ttl_expiration_expression = $$%s$$, %s)"
            .formatted(expression, OFTEN));
    awaitRows(sql, "SELECT count(*) FROM indexed", "2970");
    run(sql, "DROP TABLE indexed");
    assertThat(counters.read() - before).isBetween(30L, 200L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", PRIMARY KEY (id)", ", PRIMARY KEY (k, id)"})
  void aDeleteDoesNotScanItsPartition(String key) throws SQLException {
    run(
        sql,
        "CREATE TABLE large (id int, k int, e timestamptz" + key + ") PARTITION BY RANGE (id)",
        "CREATE TABLE large_all PARTITION OF large DEFAULT",
        "INSERT INTO large SELECT g, g % 7, " + PAST + " FROM generate_series(1, 1000) g",
        "ALTER TABLE large SET (" + BY_E + ")");
    awaitStatus(sql, "large", "last_status", "succeeded");
    awaitRows(
        sql,
        "SELECT n_tup_del, seq_tup_read + coalesce(idx_tup_fetch, 0) <= 1000 FROM"
            + " pg_stat_user_tables WHERE relname = 'large_all'",
        "1000|t");
    run(sql, "DROP TABLE large");
  }

  @Test
  void anExpressionThatFallsWithItsColumnReadsAllRows() throws SQLException {
    run(
        sql,
        "CREATE TABLE falling (n int PRIMARY KEY)",
        "INSERT INTO falling VALUES (1), (2), (2000000000)",
        "ALTER TABLE falling SET (ttl_expiration_expression = 'to_timestamp(3e9::int8 - n)', "
            + OFTEN
            + ")");
    awaitRows(sql, "TABLE falling ORDER BY 1", "1", "2");
    run(sql, "DROP TABLE falling");
  }

  @Test
  void triggersKeysAndStreamsSeeOrdinaryDeletesOfTheOwner() throws SQLException {
    run(
        sql,
        "CREATE ROLE keeper",
        "CREATE DATABASE shop OWNER keeper",
        "REVOKE CONNECT ON DATABASE shop FROM PUBLIC, keeper",
        "ALTER DATABASE shop SET TimeZone = 'Pacific/Kiritimati'",
        "ALTER DATABASE shop SET default_transaction_read_only = on");
    try (Connection shop = CLUSTER.connect(0, "massif", "shop")) {
      run(
          shop,
          "SET default_transaction_read_only = off",
          """
          SET ROLE keeper;
          CREATE TABLE carts (id int PRIMARY KEY, at timestamp) PARTITION BY HASH (id);
          CREATE TABLE carts0 PARTITION OF carts FOR VALUES WITH (MODULUS 2, REMAINDER 0);
          CREATE TABLE carts1 (at timestamp, id int NOT NULL);
          ALTER TABLE carts ATTACH PARTITION carts1 FOR VALUES WITH (MODULUS 2, REMAINDER 1);
          CREATE TABLE items (cart int PRIMARY KEY REFERENCES carts ON DELETE CASCADE);
          CREATE TABLE log (line text);
          CREATE FUNCTION each_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO log VALUES (concat_ws(' ', OLD.id, session_user, current_setting('TimeZone')));
            RETURN NULL; END $$;
          CREATE FUNCTION each_statement() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO log SELECT 'statement ' || id FROM old_rows; RETURN NULL; END $$;
          CREATE CONSTRAINT TRIGGER r AFTER DELETE ON carts INITIALLY DEFERRED
            FOR EACH ROW EXECUTE FUNCTION each_row();
          CREATE TRIGGER s AFTER DELETE ON carts REFERENCING OLD TABLE AS old_rows
            EXECUTE FUNCTION each_statement();
          INSERT INTO carts VALUES (1, '2000-01-01'), (2, now() AT TIME ZONE 'UTC' + interval '2 h'),
            (3, '2000-01-01');
          INSERT INTO items VALUES (1), (2);
          RESET ROLE;
          CREATE PUBLICATION p FOR TABLE carts, items\
          """,
          "SELECT pg_create_logical_replication_slot('expiry', 'pgoutput')",
          "ALTER TABLE carts SET (ttl_expiration_expression = 'at::timestamptz', " + OFTEN + ")");
      // In the database's time zone, cart 2 would have expired.
      awaitRows(
          shop,
          "TABLE log ORDER BY 1",
          "1 keeper Pacific/Kiritimati",
          "3 keeper Pacific/Kiritimati",
          "statement 1",
          "statement 3");
      assertThat(rows(shop, "SELECT id FROM carts UNION ALL TABLE items"))
          .containsExactly("2", "2");
      awaitRows(
          shop,
          "SELECT count(*) FROM pg_logical_slot_peek_binary_changes('expiry', NULL, NULL,"
              + " 'proto_version', '1', 'publication_names', 'p') WHERE get_byte(data, 0) ="
              + " ascii('D')",
          "3");
      run(shop, "SELECT pg_drop_replication_slot('expiry')");
    }
    run(sql, "DROP DATABASE shop");
  }

  @Test
  void rowsThatFailDoNotHoldTheOthersUp() throws SQLException {
    run(
        sql,
        """
        CREATE TABLE troubled (id int PRIMARY KEY, e timestamptz, n int DEFAULT 1);
        CREATE TABLE holder (id int REFERENCES troubled INITIALLY DEFERRED);
        CREATE FUNCTION judge() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          IF OLD.id = 2 THEN RAISE 'not this one'; END IF;
          IF OLD.id = 3 THEN RETURN NULL; END IF;
          IF OLD.id = 5 THEN RAISE 'like a lost connection' USING ERRCODE = '08006'; END IF;
          RETURN OLD; END $$;
        CREATE TRIGGER judge BEFORE DELETE ON troubled FOR EACH ROW EXECUTE FUNCTION judge();
        INSERT INTO troubled SELECT g, '2000-01-01' FROM generate_series(1, 700) g;
        INSERT INTO holder VALUES (1);
        UPDATE troubled SET n = 0 WHERE id = 4\
        """,
        "ALTER TABLE troubled SET (ttl_expiration_expression = $$e + interval '1 h' / n$$, "
            + OFTEN
            + ")");
    awaitRows(sql, "SELECT id FROM troubled ORDER BY 1", "1", "2", "3", "4", "5");
    awaitStatus(sql, "troubled", "last_status, rows_left, lag_seconds > 0", "failed|5|t");
    assertThat(status(sql, "troubled", "error"))
        .startsWith("could not delete 5 expired rows, among them row (id)=(1) of troubled: ")
        .contains("holder_id_fkey");
    eventually(() ->
        assertThat(rows(sql, "SHOW JOBS"))
            .anyMatch(it -> it.matches(".*troubled.*\\|failed\\|695\\|.*\\|1.0\\|[\\d.]+")));
    awaitRows(
        sql,
        "SELECT value::int FROM massif_internal.massif_metrics WHERE name ="
            + " 'massif_ttl_tables_failing'",
        "1");

    run(sql, "DROP TABLE holder", "DROP TRIGGER judge ON troubled", "UPDATE troubled SET n = 1");
    awaitStatus(sql, "troubled", "last_status, rows_left, lag_seconds = 0", "succeeded|0|t");
    assertThat(rows(sql, "TABLE troubled")).isEmpty();
    run(sql, "DROP TABLE troubled");
  }

  @ParameterizedTest
  @CsvSource({
    "by_key, n - 1, (p), 0, NO ACTION",
    "restricted, n - 1, (p), 0, RESTRICT",
    "children_first, n + 1, (e), 2000, NO ACTION",
    "parents_first, n - 1, (e), 2000, NO ACTION",
    "descending, n - 1, (e DESC), 2000, NO ACTION"
  })
  void oneJobDeletesAChainOfReferences(
      String table, String parent, String index, int live, String action) throws SQLException {
    run(
        sql,
        """
        CREATE TABLE %1$s (id int PRIMARY KEY, p int REFERENCES %1$s ON DELETE %7$s, e timestamptz);
        CREATE INDEX ON %1$s %2$s;
        INSERT INTO %1$s SELECT n, CASE WHEN %3$s BETWEEN 1 AND 250 THEN %3$s END,
          %4$s + n * interval '1 s' FROM generate_series(1, 250) n;
        INSERT INTO %1$s SELECT 250 + n, NULL, %5$s FROM generate_series(1, %6$d) n\
        """
            .formatted(table, index, parent, PAST, FUTURE, live, action));
    TtlCounters counters = CLUSTER.running().nodes().getFirst().node().ttls().counters();
    long before = counters.read();
    awaitJob(table, "|succeeded|250|");
    // Two sweeps read the expired rows, and each later job reads one entry.
    assertThat(counters.read() - before).isLessThan(600);
    assertThat(rows(sql, "SELECT count(*) FROM " + table)).containsExactly(String.valueOf(live));
    run(sql, "DROP TABLE " + table);
  }

  /// Each sweep would free only the few rows that happen to follow their children.
  @ParameterizedTest
  @CsvSource({"scattered, id", "scattered_by_code, code"})
  void aChainInAnyOrderIsReadTwiceAtMost(String table, String key) throws SQLException {
    run(
        sql,
        """
        CREATE TABLE %1$s (id int PRIMARY KEY, code int UNIQUE, p bigint REFERENCES %1$s (%2$s), e timestamptz);
        CREATE INDEX ON %1$s (p);
        INSERT INTO %1$s SELECT id, id, lag(id) OVER (ORDER BY md5(id::text)), %3$s FROM generate_series(1, 120) id\
        """
            .formatted(table, key, PAST));
    TtlCounters counters = CLUSTER.running().nodes().getFirst().node().ttls().counters();
    long before = counters.read();
    awaitJob(table, "|succeeded|120|");
    assertThat(counters.read() - before).isLessThanOrEqualTo(240);
    run(sql, "DROP TABLE " + table);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PRIMARY KEY", "UNIQUE"})
  void aChainThroughPartitionsIsReadTwiceAtMost(String key) throws SQLException {
    String table = key.equals("UNIQUE") ? "strewn_by_unique" : "strewn";
    run(
        sql,
        """
        CREATE TABLE %1$s (id int %2$s, p int REFERENCES %1$s (id), e timestamptz) PARTITION BY HASH (id);
        CREATE TABLE %1$s_0 PARTITION OF %1$s FOR VALUES WITH (MODULUS 3, REMAINDER 0);
        CREATE TABLE %1$s_1 PARTITION OF %1$s FOR VALUES WITH (MODULUS 3, REMAINDER 1);
        CREATE TABLE %1$s_2 (e timestamptz, p int, id int NOT NULL);
        ALTER TABLE %1$s ATTACH PARTITION %1$s_2 FOR VALUES WITH (MODULUS 3, REMAINDER 2);
        CREATE INDEX ON %1$s (p);
        INSERT INTO %1$s SELECT id, lag(id) OVER (ORDER BY md5(id::text)), %3$s FROM generate_series(1, 90) id\
        """
            .formatted(table, key, PAST));
    TtlCounters counters = CLUSTER.running().nodes().getFirst().node().ttls().counters();
    long before = counters.read();
    awaitJob(table, "|succeeded|90|");
    assertThat(counters.read() - before).isLessThanOrEqualTo(180);
    run(sql, "DROP TABLE " + table);
  }

  @Test
  void aTreeInPartitionsLosesAllButTheAncestorsOfALiveRow() throws SQLException {
    run(
        sql,
        """
        CREATE TABLE tree (id int PRIMARY KEY, p int REFERENCES tree, e timestamptz)
          PARTITION BY HASH (id);
        CREATE TABLE tree0 PARTITION OF tree FOR VALUES WITH (MODULUS 2, REMAINDER 0);
        CREATE TABLE tree1 PARTITION OF tree FOR VALUES WITH (MODULUS 2, REMAINDER 1);
        INSERT INTO tree SELECT n, nullif(n / 2, 0), '2000-01-01' FROM generate_series(1, 127) n;
        UPDATE tree SET e = NULL WHERE id = 9\
        """);
    assertThat(awaitJob("tree", "|failed|123|")).contains("could not delete 3 expired rows");
    assertThat(rows(sql, "SELECT id FROM tree ORDER BY 1")).containsExactly("1", "2", "4", "9");
    run(sql, "DROP TABLE tree");
  }

  /// Gives the table a TTL, and returns the row of `SHOW JOBS` for its job that ends in this way.
  private static String awaitJob(String table, String end) throws SQLException {
    run(sql, "ALTER TABLE %s SET (%s, ttl_select_batch_size = 40)".formatted(table, BY_E));
    Predicate<String> wanted = it -> it.contains(table + "\" IN DATABASE") && it.contains(end);
    eventually(() -> assertThat(rows(sql, "SHOW JOBS")).anyMatch(wanted));
    return rows(sql, "SHOW JOBS").stream().filter(wanted).findFirst().orElseThrow();
  }

  @Test
  void aLockedRowIsPassedOverAndAnExtendedOneStays() throws SQLException {
    run(
        sql,
        "CREATE TABLE held AS SELECT g AS id, " + PAST + " AS e FROM generate_series(1, 50) g",
        "ALTER TABLE held ADD PRIMARY KEY (id)");
    try (Connection other = CLUSTER.connect(0)) {
      run(
          other,
          "BEGIN",
          "UPDATE held SET e = " + FUTURE + " WHERE id = 1",
          "SELECT FROM held WHERE id = 2 FOR SHARE");
      run(sql, "ALTER TABLE held SET (" + BY_E + ")");
      awaitStatus(sql, "held", "last_status, rows_left", "succeeded|2");
      assertThat(rows(sql, "SELECT id FROM held ORDER BY 1")).containsExactly("1", "2");
      run(other, "COMMIT");
    }
    awaitRows(sql, "SELECT id FROM held", "1");
    awaitStatus(sql, "held", "rows_left", "0");
    run(sql, "DROP TABLE held");
  }

  @Test
  void theJobHasOnlyTheRightsOfThePresentOwner() throws SQLException {
    run(
        sql,
        """
        CREATE ROLE first; CREATE ROLE second;
        CREATE FUNCTION ends(timestamptz) RETURNS timestamptz IMMUTABLE RETURN $1;
        REVOKE EXECUTE ON FUNCTION ends FROM PUBLIC;
        CREATE TABLE owned AS SELECT g AS id, timestamptz '2000-01-01' AS e FROM generate_series(1, 3) g;
        ALTER TABLE owned OWNER TO first, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
        CREATE POLICY a ON owned TO first USING (id = 1);
        CREATE POLICY b ON owned TO second USING (id = 2);
        REVOKE DELETE, UPDATE ON owned FROM first\
        """,
        "ALTER TABLE owned SET (ttl_expiration_expression = 'ends(e)', " + OFTEN + ")");
    awaitStatus(sql, "owned", "error", "permission denied for function ends");
    run(sql, "GRANT EXECUTE ON FUNCTION ends TO PUBLIC");
    awaitStatus(sql, "owned", "error", "permission denied for table owned");
    assertThat(rows(sql, "TABLE owned")).hasSize(3);

    run(sql, "GRANT DELETE ON owned TO first");
    awaitStatus(sql, "owned", "rows_left, error LIKE '%a policy or a trigger keeps it'", "2|t");
    assertThat(rows(sql, "SELECT id FROM owned ORDER BY 1")).containsExactly("2", "3");
    run(sql, "ALTER TABLE owned OWNER TO second");
    awaitRows(sql, "SELECT id FROM owned", "3");
    run(sql, "DROP TABLE owned");
  }

  @Test
  void aSchemaInWhichOthersMayCreateIsNotSearched() throws SQLException {
    run(sql, "CREATE ROLE stranger", "CREATE DATABASE open");
    try (Connection open = CLUSTER.connect(0, "massif", "open")) {
      run(
          open,
          """
          GRANT CREATE ON SCHEMA public TO stranger;
          CREATE TABLE t AS SELECT timestamptz '2000-01-01' AS e;
          CREATE TABLE log (path text);
          CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO public.log VALUES (current_schemas(false)); RETURN NULL; END $$;
          CREATE TRIGGER note AFTER DELETE ON t FOR EACH ROW EXECUTE FUNCTION note()\
          """,
          "ALTER TABLE t SET (" + BY_E + ")");
      awaitRows(open, "TABLE log", "{pg_catalog}");
      run(
          open,
          "REVOKE CREATE ON SCHEMA public FROM stranger",
          "DELETE FROM log",
          "INSERT INTO t VALUES (" + PAST + ")");
      awaitRows(open, "TABLE log", "{pg_catalog,public}");
    }
    run(sql, "DROP DATABASE open");
  }

  @Test
  void partitionsWithEqualKeysExpireApartAndADetachedOneKeepsItsRows() throws SQLException {
    run(
        sql,
        """
        CREATE TABLE parts (k int, id int NOT NULL, e timestamptz) PARTITION BY LIST (k);
        CREATE TABLE parts1 PARTITION OF parts (PRIMARY KEY (id)) FOR VALUES IN (1);
        CREATE TABLE parts2 PARTITION OF parts (PRIMARY KEY (id)) FOR VALUES IN (2);
        CREATE TABLE others PARTITION OF parts DEFAULT PARTITION BY RANGE (id);
        CREATE TABLE others1 PARTITION OF others DEFAULT;
        INSERT INTO parts VALUES (1, 1, '2000-01-01'), (2, 1, '2999-01-01'), (3, 1, '2000-01-01'),
          (3, 1, '2999-01-01')\
        """,
        "ALTER TABLE parts SET (" + BY_E + ")");
    awaitRows(sql, "SELECT k, e > now() FROM parts ORDER BY 1", "2|t", "3|t");
    run(
        sql,
        "ALTER TABLE parts DETACH PARTITION parts2",
        "UPDATE parts2 SET e = " + PAST,
        "UPDATE parts SET e = " + PAST);
    awaitRows(sql, "TABLE parts");
    assertThat(rows(sql, "TABLE parts2")).hasSize(1);
    run(sql, "DROP TABLE parts, parts2");
  }
}
