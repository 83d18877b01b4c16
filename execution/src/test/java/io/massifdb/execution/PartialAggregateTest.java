package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Aggregation in two phases gives what one phase gives, in the same order and to the last digit.
class PartialAggregateTest {
  private static final QueryHarness DATABASE = new QueryHarness();
  private static final PlannerSettings TWO_PHASES = PlannerSettings.DEFAULT;
  private static final PlannerSettings ONE_PHASE =
      PlannerSettings.without(Technique.PARTIAL_AGGREGATE);

  @BeforeAll
  static void createTables() {
    DATABASE.run(
        "CREATE TABLE t (id int PRIMARY KEY, a int, b bigint, n numeric, s text, c char(3),"
            + " t boolean, f float8, d date, i interval)");
    // Many pages; NULLs, and numbers that are equal but have other scales.
    DATABASE.run(
        "INSERT INTO t SELECT i, CASE WHEN i % 5 > 0 THEN i % 7 END,"
            + " CASE WHEN i % 3 = 0 THEN 9223372036854775807 - i ELSE i END,"
            + " CASE WHEN i % 4 > 0 THEN (i % 9)::numeric(9, 2) ELSE i % 9 END,"
            + " CASE WHEN i % 11 > 0 THEN 's' || i % 13 END, 'c' || i % 2, i % 2 = 0, i * 0.1,"
            + " DATE '2020-01-01' + i % 30, i * interval '1 hour' FROM generate_series(1, 3000) i");
    DATABASE.run("CREATE TABLE nothing (id int PRIMARY KEY, a int, n numeric)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*) FROM t",
        "SELECT count(*), count(a), sum(a), sum(b), avg(a), avg(b), avg(n), sum(n) FROM t",
        "SELECT a, count(*), sum(b), avg(n), min(n), max(n), min(s), max(s) FROM t GROUP BY a",
        "SELECT n, s, count(*), any_value(id) FROM t GROUP BY n, s",
        "SELECT c, bool_and(t), bool_or(t), every(a > 0), bit_and(a), bit_or(a), bit_xor(b) FROM t"
            + " GROUP BY c",
        "SELECT a, stddev(n), variance(b), var_pop(a), stddev_pop(a) FROM t GROUP BY a",
        "SELECT t, min(d), max(d), min(f), max(f), min(i), max(i) FROM t GROUP BY t",
        "SELECT count(*) FILTER (WHERE a > 3), sum(b) FILTER (WHERE s = 'nobody') FROM t",
        "SELECT a, sum(n * 2 + 1) FILTER (WHERE t) FROM t WHERE id > 20 GROUP BY a HAVING a > 1",
        "SELECT DISTINCT a, t FROM t",
        "SELECT a + 1, count(*) FROM t WHERE s LIKE 's1%' GROUP BY a + 1 ORDER BY 1 LIMIT 3",
        "SELECT (SELECT count(*) FROM t WHERE t.a = x.id) FROM nothing x",
        "SELECT count(*), sum(a), max(n), avg(n) FROM nothing",
        "SELECT a, count(*) FROM nothing GROUP BY a",
        "SELECT count(*), sum(a) FROM t WHERE id < 0",
      })
  void twoPhasesAnswerLikeOne(String sql) {
    DATABASE.setSettings(ONE_PHASE);
    assertThat(plan(sql)).doesNotContain("Partial");
    String expected = QueryHarness.lines(DATABASE.run(sql));
    DATABASE.setSettings(TWO_PHASES);
    assertThat(plan(sql)).contains("Finalize", "Partial");
    assertThat(QueryHarness.lines(DATABASE.run(sql))).isEqualTo(expected);
  }

  /// Whatever depends on all rows of a group, or on their order, stays at the gateway.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(DISTINCT a) FROM t",
        "SELECT string_agg(s, ',' ORDER BY id) FROM t",
        "SELECT sum(f) FROM t",
        "SELECT sum(i) FROM t",
        "SELECT count(*), avg(f) FROM t",
        "SELECT a, t, count(*) FROM t GROUP BY GROUPING SETS ((a), (t))",
        "SELECT sum(a * random()) FROM t",
        "SELECT count(*) FROM t WHERE d::timestamptz > now()",
        "SELECT count(*) FROM (SELECT * FROM t LIMIT 10) q",
      })
  void theRestHasOnePhase(String sql) {
    DATABASE.setSettings(TWO_PHASES);
    assertThat(plan(sql)).doesNotContain("Partial");
  }

  @Test
  void errorsAreTheSame() {
    DATABASE.setSettings(TWO_PHASES);
    assertThat(plan("SELECT sum(1 / (id - 2900)) FROM t")).contains("Partial");
    assertThatThrownBy(() -> DATABASE.run("SELECT sum(1 / (id - 2900)) FROM t"))
        .isInstanceOfSatisfying(
            SqlException.class,
            failure -> assertThat(failure.state()).isEqualTo(SqlState.DIVISION_BY_ZERO));
  }

  private static String plan(String sql) {
    return String.join("\n", DATABASE.explain(sql));
  }
}
