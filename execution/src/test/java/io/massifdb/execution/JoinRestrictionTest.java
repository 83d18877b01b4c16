package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.sqlfrontend.parser.SqlParser;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rows that a hash join has no use for are dropped beside the data, and nothing else changes.
class JoinRestrictionTest {
  private static final QueryHarness DATABASE = new QueryHarness();
  private static final PlannerSettings HASHES =
      PlannerSettings.without(Technique.MERGE_JOIN, Technique.LOOKUP_JOIN);
  private static final PlannerSettings PAIRS =
      PlannerSettings.without(
          Technique.INDEX_SCAN, Technique.HASH_JOIN, Technique.MERGE_JOIN, Technique.LOOKUP_JOIN);

  @BeforeAll
  static void createTables() {
    DATABASE.run("CREATE TABLE few (id int PRIMARY KEY, a int, b bigint, d date)");
    DATABASE.run("CREATE TABLE many (id int PRIMARY KEY, a int, b int, d date, t text)");
    DATABASE.run("CREATE TABLE more (id int PRIMARY KEY, many int, a int)");
    DATABASE.run(
        "INSERT INTO few SELECT i, CASE WHEN i % 5 > 0 THEN i * 3 END, i % 3, DATE '2020-01-01' + i"
            + " FROM generate_series(1, 12) i");
    DATABASE.run(
        "INSERT INTO many SELECT i, CASE WHEN i % 4 > 0 THEN i % 90 END, i % 5,"
            + " DATE '2020-01-01' + i % 70, 't' || i % 7 FROM generate_series(1, 400) i");
    DATABASE.run(
        "INSERT INTO more SELECT i, i % 450, CASE WHEN i % 3 > 0 THEN i % 20 END"
            + " FROM generate_series(1, 900) i");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT few.id, many.id FROM few JOIN many ON few.a = many.a",
        "SELECT few.id, many.id FROM few JOIN many ON few.a = many.a AND few.b = many.b",
        "SELECT few.id, many.id FROM few LEFT JOIN many ON few.a = many.a",
        "SELECT few.id, many.id FROM few RIGHT JOIN many ON few.a = many.a",
        "SELECT few.id, many.id FROM few FULL JOIN many ON few.a = many.a",
        "SELECT few.id, many.id FROM few JOIN many ON few.a IS NOT DISTINCT FROM many.a",
        "SELECT id, 1 FROM many WHERE a IN (SELECT a FROM few)",
        "SELECT id, 1 FROM many WHERE a NOT IN (SELECT a FROM few WHERE a > 5)",
        "SELECT id, 1 FROM many WHERE NOT EXISTS (SELECT 1 FROM few WHERE few.a = many.a)",
        "SELECT id, 1 FROM few WHERE NOT EXISTS (SELECT 1 FROM many WHERE few.a = many.a)",
        "SELECT few.id, s.n FROM few JOIN (SELECT a, count(*) n FROM many GROUP BY a) s"
            + " ON s.a = few.a",
        "SELECT few.id, s.n FROM few JOIN (SELECT a, count(*) n FROM many GROUP BY ROLLUP (a)) s"
            + " ON s.a = few.a",
        "SELECT few.id, s.id FROM few JOIN (SELECT a, id FROM many ORDER BY id LIMIT 50) s"
            + " ON s.a = few.a",
        "SELECT few.id, s.r FROM few JOIN (SELECT a, rank() OVER (ORDER BY id) r FROM many) s"
            + " ON s.a = few.a",
        "SELECT few.id, more.id FROM few JOIN many ON few.d = many.d JOIN more ON more.many ="
            + " many.id",
        "SELECT few.id, s.id FROM few JOIN (SELECT more.id, many.a FROM more LEFT JOIN many"
            + " ON more.many = many.id) s ON s.a = few.a",
        "SELECT few.id, s.id FROM few JOIN (SELECT many.id, more.a FROM more RIGHT JOIN many"
            + " ON more.many = many.id) s ON s.a = few.a",
        "SELECT few.id, s.id FROM few JOIN (SELECT many.id, many.a FROM many WHERE NOT EXISTS"
            + " (SELECT 1 FROM more WHERE more.a = many.a)) s ON s.a = few.a",
        "SELECT few.id, s.id FROM few JOIN (SELECT DISTINCT ON (b) a, id FROM many ORDER BY b, id)"
            + " s ON s.a = few.a",
      })
  void theAnswerIsThatOfAllPairs(String query) {
    DATABASE.setSettings(HASHES);
    String hashed = QueryHarness.lines(DATABASE.run(query + " ORDER BY 1, 2"));
    DATABASE.setSettings(PAIRS);
    assertThat(hashed)
        .isEqualTo(QueryHarness.lines(DATABASE.run(query + " ORDER BY 1, 2")))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM few JOIN many ON few.a = many.a",
        "SELECT * FROM few JOIN (SELECT a, count(*) FROM many GROUP BY a) s ON s.a = few.a"
            + " WHERE few.id = 3",
        "SELECT * FROM few JOIN (SELECT many.a FROM more JOIN many ON more.a = many.a) s"
            + " ON s.a = few.a",
      })
  void theScanDeliversRowsWithAPartnerOnly(String query) {
    DATABASE.setSettings(HASHES);
    PhysicalPlan plan = DATABASE.plan(SqlParser.parseOne(query).statement());
    PlanProfile profile = new PlanProfile(() -> 0);
    DATABASE.profiled(plan, profile);
    // Of the numbers below 90 few have a partner, and a quarter of the rows has none.
    assertThat(rows(plan, profile)).isBetween(1L, 60L);
  }

  private static long rows(PhysicalPlan plan, PlanProfile profile) {
    if (plan instanceof IndexScan scan && scan.tableName().equals("many")) {
      return Objects.requireNonNull(profile.run(scan)).rows();
    }
    return plan.children().stream().mapToLong(child -> rows(child, profile)).sum();
  }
}
