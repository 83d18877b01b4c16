package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Simple queries that differ in constants with a cast, as psycopg2 and Django send them, share a
/// plan, and answer as if each had been planned.
class TypedConstantsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  /// Each `#` stands for the digit of the round. Many are valid in the first rounds only.
  private static final List<String> STATEMENTS =
      """
      UPDATE visit SET seen = '2020-0#-0# 10:00'::timestamptz WHERE id = # RETURNING seen
      UPDATE visit SET seen = '0#/02/2020 10:00'::timestamp(0) with time zone RETURNING id, seen
      UPDATE visit SET day = '2021-02-2#'::date WHERE id = 2 RETURNING day
      UPDATE visit SET day = DATE '2021-02-2#' + 1 WHERE id = 3 RETURNING day
      UPDATE visit SET day = '2020-01-0# 23:30+00'::timestamptz WHERE id = 4 RETURNING day
      UPDATE visit SET tag = 'a0eebc999c0b4ef8bb6d6bb9bd380a1#'::uuid WHERE id = # RETURNING tag
      UPDATE visit SET doc = doc || '{"k#": "it''s"}'::jsonb WHERE id = 1 RETURNING doc
      UPDATE visit SET raw = '\\x0#ff'::bytea, list = '{#,2}'::int[] WHERE id = # RETURNING *
      UPDATE visit SET doc = E'{"k": "a\\\\n\\x6#"}'::jsonb WHERE id = 2 RETURNING doc
      UPDATE visit SET code = E'\\x#f' WHERE id = 2 RETURNING code
      UPDATE visit SET mood = 'm#'::mood WHERE id = # RETURNING mood
      UPDATE visit SET n = '#'::small WHERE id = 1 RETURNING n
      UPDATE visit SET n = CASE WHEN id < 0 THEN '#'::small ELSE 0 END WHERE id = 1 RETURNING n
      UPDATE visit SET n = CASE WHEN id < 0 THEN '2021-02-2#'::date - day ELSE 0 END WHERE id = 1
      UPDATE visit SET n = '#'::uuid WHERE id = 1
      UPDATE visit SET stay = '#'::interval WHERE id = 1 RETURNING stay
      UPDATE visit SET stay = '-# 2:00:00'::interval WHERE id = 1 RETURNING stay
      UPDATE visit SET code = 'abc#'::varchar(3) WHERE id = 1 RETURNING code
      UPDATE visit SET code = 'abc#'::varchar WHERE id = 1 RETURNING code
      UPDATE visit SET list = ARRAY['#', '2']::int[] WHERE id = 1 RETURNING list
      UPDATE visit SET n = 1 WHERE id = -1 AND day = '2021-02-2#'::date
      INSERT INTO visit (id, seen, mood) VALUES (1#, '2020-01-0#'::timestamptz, ('m#')::mood)
      INSERT INTO visit (id, day) SELECT 2#, CAST('2020-01-0#' AS date) RETURNING day
      INSERT INTO part VALUES ('202#-06-01'::date) RETURNING tableoid::regclass::text, day
      SELECT count(*) FROM part WHERE day >= '202#-01-01'::date
      SELECT id FROM visit WHERE day < '2020-01-0#T10:00'::timestamp ORDER BY id
      SELECT id FROM visit WHERE day BETWEEN '2020-01-0#'::date AND DATE '2021-01-0#' ORDER BY id
      SELECT id FROM visit WHERE seen > '2020-0#-01'::timestamptz - '# days'::interval ORDER BY id
      SELECT id FROM visit WHERE mood IN ('m#'::mood, 'm1'::mood) ORDER BY id
      SELECT id FROM visit WHERE mood = ANY ('{m#,m2}'::mood[]) ORDER BY id
      SELECT id FROM visit WHERE id = ANY ('{#,2}') AND code = ANY (ARRAY['abc', 'x#']) ORDER BY id
      SELECT id FROM visit WHERE doc @> '{"k#": "it''s"}'::jsonb ORDER BY id
      SELECT id FROM visit WHERE list && ARRAY[#, 70] ORDER BY id
      SELECT id FROM visit WHERE 'now'::timestamptz = now() AND id = #
      SELECT id FROM visit WHERE 'today'::date = current_date AND id = #
      SELECT relname FROM pg_class WHERE oid = 'part_#'::regclass AND relpages >= -#
      SELECT relname FROM pg_class WHERE oid = 'part_#'::text::regclass
      SELECT '{part_#}'::regclass[], #
      SELECT '#'::interval day, INTERVAL '#' hour, '#.567'::interval(1), '#'::days, '{#}'::days[]
      SELECT '#.555'::numeric(3, 1), '#bc'::char, '#b '::bpchar, '#b'::"char", '10#'::name
      SELECT '1#'::float4, '#'::money, '10.0.0.#/8'::inet, '[1,#)'::int4range, '(#,x)'::pair
      SELECT '101'::bit(2), '101'::varbit(2), '{abc#}'::varchar(2)[], '{#}'::small[], 'ab#'::short
      SELECT '10:0#'::timetz, TIME '10:0#', TIMESTAMP WITH TIME ZONE '2020-01-0# 10:00'
      SELECT '{"a":  #}'::json, '$.a[#]'::jsonpath, 'a:# b'::tsvector, '<a#/>'::xml
      SELECT '#'::nothing, #
      SELECT '{#}'::anyarray, #
      """
          .lines()
          .toList();

  private static final List<String> SETTINGS =
      List.of(
          "SET TimeZone = 'UTC'",
          "SET TimeZone = 'Asia/Tokyo'",
          "SET DateStyle = 'ISO, DMY'",
          "SET IntervalStyle = 'sql_standard'");

  private static Connection connect(String database, String shapes) throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "CREATE DATABASE " + database);
    }
    Connection c =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:%d/%s?preferQueryMode=simple"
                .formatted(CLUSTER.running().sqlPort(0), database),
            "massif",
            "");
    run(
        c,
        "SET auto_parameterize = " + shapes,
        "CREATE TYPE mood AS ENUM ('m1', 'm2', 'm3', 'm4', 'm5')",
        "CREATE TYPE pair AS (a int, b text)",
        "CREATE DOMAIN small AS int CHECK (VALUE < 6)",
        "CREATE DOMAIN days AS interval day",
        "CREATE DOMAIN short AS varchar(2)",
        "CREATE TABLE visit (id int PRIMARY KEY, seen timestamptz, day date, tag uuid, n int,"
            + " doc jsonb DEFAULT '{}', raw bytea, list int[], mood mood, stay interval hour,"
            + " code varchar(3))",
        "CREATE INDEX ON visit (day)",
        "CREATE INDEX by_doc ON visit USING gin (doc)",
        "INSERT INTO visit (id) SELECT generate_series(1, 9)",
        "CREATE TABLE part (day date) PARTITION BY RANGE (day)");
    for (int i = 1; i <= 5; i++) {
      run(
          c,
          "CREATE TABLE part_%d PARTITION OF part FOR VALUES FROM ('202%d-01-01') TO ('202%d-01-01')"
              .formatted(i, i, i + 1));
    }
    return c;
  }

  @Test
  void answersAsIfEachTextWerePlanned() throws SQLException {
    SoftAssertions softly = new SoftAssertions();
    try (Connection shaped = connect("shaped", "on");
        Connection plain = connect("plain", "off")) {
      for (int round = 1; round <= 9; round++) {
        run(shaped, SETTINGS.get(round % SETTINGS.size()));
        run(plain, SETTINGS.get(round % SETTINGS.size()));
        for (String template : STATEMENTS) {
          String sql = template.replace("#", String.valueOf(round));
          softly
              .assertThat(StatementShapesTest.outcome(shaped, sql))
              .as(sql)
              .isEqualTo(StatementShapesTest.outcome(plain, sql));
        }
      }
      softly.assertThat(plannings(shaped)).isLessThan(plannings(plain) * 2 / 3);
    }
    softly.assertAll();
  }

  private static long plannings(Connection c) throws SQLException {
    return Long.parseLong(statistics(c, "sum(plans)", "%").getFirst());
  }

  private static List<String> statistics(Connection c, String columns, String pattern)
      throws SQLException {
    return rows(
        c,
        ("SELECT %s FROM pg_stat_statements WHERE query LIKE '%s'"
                + " AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())")
            .formatted(columns, pattern));
  }

  @Test
  void eachFormIsPlannedThreeTimes() throws SQLException {
    try (Connection c = connect("counted", "on")) {
      List<String> assignments =
          List.of(
              "seen = '2020-01-0#T10:00:00+00:00'::timestamptz",
              "seen = TIMESTAMP WITH TIME ZONE '2020-01-0#'",
              "day = '2020-01-0#'::date",
              "day = DATE '2020-01-0#'",
              "day = CAST('2020-01-0#' AS date)",
              "tag = 'a0eebc999c0b4ef8bb6d6bb9bd380a1#'::uuid",
              "doc = '{\"a\": #}'::jsonb",
              "code = E'a\\\\#'",
              "raw = '\\x0#'::bytea",
              "list = '{#}'::int[]",
              "list = ARRAY[#, 1]",
              "mood = 'm1'::mood, n = '#'::int",
              "stay = '# days 0.000000 seconds'::interval");
      for (String assignment : assignments) {
        for (int i = 1; i <= 9; i++) {
          run(c, "UPDATE visit SET " + assignment.replace("#", "" + i) + " WHERE id = 1");
        }
      }
      // The first two texts, and then their shape.
      assertThat(statistics(c, "calls, plans", "UPDATE visit%"))
          .hasSameSizeAs(assignments)
          .containsOnly("9|3");
    }
  }

  @Test
  void aSharedPlanKeepsItsIndex() throws SQLException {
    try (Connection c = connect("indexed", "on")) {
      run(
          c,
          "CREATE INDEX by_end ON visit (coalesce(seen, 'infinity'::timestamptz))",
          "CREATE INDEX by_first ON visit (n) WHERE mood = 'm1'");
      List<String> conditions =
          List.of(
              "by_doc: doc @> '{\"a\": #}'::jsonb",
              "by_end: coalesce(seen, 'infinity'::timestamptz) = '2020-01-0#'::timestamptz",
              "by_first: mood = 'm1'::mood AND n = #",
              "visit_day_idx: day = ANY (ARRAY['2020-01-0#'::date, '2020-02-0#'::date])");
      for (String line : conditions) {
        String index = line.substring(0, line.indexOf(':'));
        String query = "SELECT code AS " + index + " FROM visit WHERE";
        for (int i = 1; i <= 5; i++) {
          run(c, query + line.substring(index.length() + 1).replace("#", "" + i));
        }
        assertThat(
                rows(
                    c,
                    "SELECT plan FROM massif_internal.massif_statements WHERE query LIKE '"
                        + query
                        + "%'"))
            .singleElement()
            .asString()
            .contains("using " + index, "$");
      }
    }
  }
}
