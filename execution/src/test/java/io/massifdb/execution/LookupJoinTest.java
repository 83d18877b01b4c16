package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Joins that look their partners up give what joins by hash and by trying all pairs give.
class LookupJoinTest {
  private static final QueryHarness DATABASE = new QueryHarness();

  /// Without hash joins whatever can be looked up is.
  private static final PlannerSettings LOOKUPS =
      PlannerSettings.without(Technique.HASH_JOIN, Technique.MERGE_JOIN);

  private static final PlannerSettings HASHES =
      PlannerSettings.without(Technique.MERGE_JOIN, Technique.LOOKUP_JOIN);
  private static final PlannerSettings MERGES =
      PlannerSettings.without(Technique.HASH_JOIN, Technique.LOOKUP_JOIN);
  private static final PlannerSettings PAIRS =
      PlannerSettings.without(
          Technique.INDEX_SCAN, Technique.HASH_JOIN, Technique.MERGE_JOIN, Technique.LOOKUP_JOIN);

  @BeforeAll
  static void createTables() {
    DATABASE.run("CREATE TABLE a (id int PRIMARY KEY, ref int, name varchar(9), n numeric(5,2))");
    DATABASE.run(
        "CREATE TABLE b (x bigint, y int, ref int, name text, n numeric, c char(4), d date,"
            + " PRIMARY KEY (x, y))");
    DATABASE.run("CREATE INDEX b_ref ON b (ref, y)");
    DATABASE.run("CREATE INDEX b_name ON b (name DESC)");
    DATABASE.run("CREATE INDEX b_n ON b (n)");
    DATABASE.run("CREATE INDEX b_d ON b (d)");
    DATABASE.run("CREATE UNIQUE INDEX b_one ON b (c, x, y)");
    DATABASE.run(
        "INSERT INTO a SELECT i, CASE WHEN i % 7 > 0 THEN i % 40 END, 'n' || i % 20, i % 9 * 1.5"
            + " FROM generate_series(1, 150) i");
    DATABASE.run(
        "INSERT INTO b SELECT i / 4, i % 4, CASE WHEN i % 5 > 0 THEN i % 60 END, 'n' || i % 30,"
            + " i % 12 * 1.50, 'c' || i % 3, DATE '2020-01-01' + i % 50"
            + " FROM generate_series(1, 600) i WHERE i % 11 <> 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.id = b.x",
        "a.id = b.x AND a.ref > b.y",
        "a.id = b.x AND b.y = a.ref % 4",
        "a.id = b.x AND b.d > DATE '2020-01-20'",
        "a.ref = b.ref",
        "a.ref = b.ref AND b.y = 2",
        "a.ref = b.ref AND b.c = 'c1'",
        "a.ref = b.ref AND b.name > a.name",
        "a.name = b.name",
        "a.name = b.name AND b.n = a.n",
        "a.n = b.n AND b.y > 1",
        "b.d = DATE '2020-01-01' + a.ref AND b.y > 2",
        "b.d = DATE '2020-01-01' + a.ref AND b.y > 2 AND b.c <> 'c2'",
        "a.ref = b.ref AND b.d::timestamptz > timestamptz '2020-01-15 00:00+00'",
      })
  void theKindOfAJoinMeansTheSame(String condition) {
    String order = " ORDER BY 1, 2, 3, 4";
    check("SELECT a.id, b.x, b.y, b.c FROM a JOIN b ON " + condition + order);
    check("SELECT a.id, b.x, b.y, b.c FROM a LEFT JOIN b ON " + condition + order);
    check("SELECT a.id, b.x, b.y, b.c FROM b RIGHT JOIN a ON " + condition + order);
    check("SELECT id, ref, name, n FROM a WHERE EXISTS (SELECT 1 FROM b WHERE " + condition + ")");
    check(
        "SELECT id, ref, name, n FROM a WHERE NOT EXISTS (SELECT 1 FROM b WHERE "
            + condition
            + ")");
    check("SELECT count(*), count(b.x), sum(a.id), 1 FROM a LEFT JOIN b ON " + condition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT a.id, s.p, s.q FROM a JOIN (SELECT x AS p, x AS q FROM b) s ON s.q = a.id"
            + " ORDER BY 1, 2, 3",
        "SELECT count(*), 1 FROM a JOIN b ON a.ref = b.ref JOIN a c ON c.id = b.x",
        "SELECT a.id, (SELECT count(*) FROM b JOIN a i ON i.id = b.x WHERE b.ref = a.ref) FROM a"
            + " ORDER BY 1",
        "SELECT a.id FROM a JOIN b ON a.id = b.x AND b.y = 1 ORDER BY a.id LIMIT 3",
        "SELECT count(*), 1 FROM b WHERE b.ref IN (3, 5, 5, 7) AND b.y IN (1, 3)",
      })
  void soDoNamesAndSubQueries(String sql) {
    check(sql);
  }

  private static void check(String sql) {
    String query = sql.contains("ORDER BY") ? sql : "SELECT * FROM (" + sql + ") q ORDER BY 1, 2";
    DATABASE.setSettings(PAIRS);
    String expected = QueryHarness.lines(DATABASE.run(query));
    for (PlannerSettings settings :
        new PlannerSettings[] {LOOKUPS, HASHES, MERGES, PlannerSettings.DEFAULT}) {
      DATABASE.setSettings(settings);
      assertThat(QueryHarness.lines(DATABASE.run(query)))
          .as(() -> query + ": " + DATABASE.explain(query))
          .isEqualTo(expected);
    }
  }

  @Test
  void theLongestKeyAndTheCheapestIndexAreTaken() {
    assertThat(plan("SELECT b.d FROM a LEFT JOIN b ON b.ref = a.ref AND b.y = a.id"))
        .contains("Lookup Left Join using b_pkey on b", "Lookup Left Join using b_ref on b")
        .contains("Index Cond: (ref = ref) AND (y = id)");
    assertThat(plan("SELECT b.y FROM a LEFT JOIN b ON b.ref = a.ref"))
        .contains("Lookup Left Join using b_ref on b")
        .doesNotContain("b_pkey");
    assertThat(plan("SELECT * FROM a LEFT JOIN b ON b.name = a.name")).contains("b_name");
  }

  @Test
  void manyRowsAreLookedUpByOneRequest() {
    DATABASE.setSettings(LOOKUPS);
    assertThat(DATABASE.run("SELECT a.id, b.d FROM a JOIN b ON b.x = a.id AND b.y = 1").rows())
        .hasSizeGreaterThan(100);
    assertThat(DATABASE.data().requests()).isLessThan(5);
  }

  @Test
  void aGroupWithTooManyPartnersIsHalved() {
    String sql = "SELECT count(*), sum(b.x) FROM a LEFT JOIN b ON b.ref = a.ref";
    DATABASE.setSettings(LOOKUPS);
    String expected = QueryHarness.lines(DATABASE.run(sql));
    DATABASE.setOperatorBytes(2_000);
    try {
      assertThat(QueryHarness.lines(DATABASE.run(sql))).isEqualTo(expected);
      assertThat(DATABASE.data().requests()).isGreaterThan(10);
    } finally {
      DATABASE.setOperatorBytes(MemoryBudget.DEFAULT_BYTES / 4);
    }
  }

  private static String plan(String sql) {
    DATABASE.setSettings(LOOKUPS);
    return String.join("\n", DATABASE.explain(sql));
  }
}
