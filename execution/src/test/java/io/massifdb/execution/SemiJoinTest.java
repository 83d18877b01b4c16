package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// EXISTS as a join gives what counting the partners gives.
class SemiJoinTest {
  private final QueryHarness database = new QueryHarness();

  @BeforeEach
  void createTables() {
    database.run("CREATE TABLE few (id int PRIMARY KEY, a int, b int)");
    database.run("CREATE TABLE many (id int PRIMARY KEY, a int, b int)");
    database.run(
        "INSERT INTO few SELECT i, CASE WHEN i % 5 > 0 THEN i % 7 END, i % 3"
            + " FROM generate_series(1, 20) i");
    database.run(
        "INSERT INTO many SELECT i, CASE WHEN i % 4 > 0 THEN i % 9 END, i % 5"
            + " FROM generate_series(1, 300) i WHERE i % 9 <> 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "i.a = o.a",
        "i.a = o.a AND i.b > 2",
        "i.a = o.a AND i.b <> o.b",
        "i.a = o.a AND i.b > o.b AND i.id % 2 = 0",
        "i.b > o.b + 2",
        "i.a = o.a AND EXISTS (SELECT 1 FROM few f WHERE f.b = i.b)",
        "i.a = o.a AND EXISTS (SELECT 1 FROM few f WHERE f.b = i.b AND f.a > o.b)",
        "i.a = o.a AND NOT EXISTS (SELECT 1 FROM few f WHERE f.id = o.id AND f.b = 1)",
      })
  void existsIsThatSomeRowIsCounted(String condition) {
    for (String tables : new String[] {"few o/many i", "many o/few i"}) {
      String outer = "SELECT o.id FROM " + tables.split("/")[0] + " WHERE o.id > 1 AND ";
      String inner = " FROM " + tables.split("/")[1] + " WHERE " + condition + ")";
      for (String not : new String[] {"", "NOT "}) {
        String counted = outer + "(SELECT count(*)" + inner + (not.isEmpty() ? " > 0" : " = 0");
        assertThat(sorted(outer + not + "EXISTS (SELECT *" + inner))
            .as(not + condition)
            .isEqualTo(sorted(counted));
      }
    }
  }

  private String sorted(String sql) {
    return QueryHarness.lines(database.run(sql + " ORDER BY 1"));
  }

  @Test
  void oneJoinIsAllThatIsLeft() {
    String plan =
        String.join(
            "\n",
            database.explain(
                "SELECT * FROM few o WHERE NOT EXISTS (SELECT 1 FROM many i WHERE i.a = o.a)"));
    assertThat(plan).contains("Anti Join").doesNotContain("Apply", "Aggregate");
  }

  /// A comparison is cheaper than the search for a partner.
  @Test
  void whatIsComparedWithOneValueIsLeftOutBeforeTheJoin() {
    String sql =
        "SELECT o.id FROM few o WHERE NOT EXISTS (SELECT 1 FROM many i WHERE i.a = o.a)"
            + " AND o.id > (SELECT avg(id) FROM few)";
    String plan = String.join("\n", database.explain(sql));
    assertThat(plan.indexOf("Anti Join")).isBetween(0, plan.indexOf("id > outer"));
    assertThat(sorted(sql)).isEqualTo(sorted(sql.replace("(SELECT avg(id) FROM few)", "10.5")));
  }

  @Test
  void datesAreComparedAsDates() {
    database.run("CREATE TABLE days (d date PRIMARY KEY)");
    database.run("INSERT INTO days SELECT DATE '2020-01-01' + i FROM generate_series(0, 9) i");
    String where = " FROM days WHERE d < DATE '2020-01-11' - INTERVAL '5' DAY";
    assertThat(String.join("\n", database.explain("SELECT *" + where)))
        .contains("d < '2020-01-06'::date");
    assertThat(database.run("SELECT count(*)" + where).rows().getFirst()).containsExactly("5");
    assertThat(
            database
                .run("SELECT count(*) FROM days WHERE d >= TIMESTAMP '2020-01-03 12:00'")
                .rows()
                .getFirst())
        .containsExactly("7");
  }
}
