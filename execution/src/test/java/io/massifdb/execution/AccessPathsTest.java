package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.testkit.SeededRandom;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Queries read little of a table where an index allows it, and answer as without any index.
class AccessPathsTest {
  private static final QueryHarness INDEXED = new QueryHarness();
  private static final QueryHarness PLAIN = new QueryHarness();
  private static final List<String> COLUMNS = List.of("id", "few", "a", "b", "c", "d");

  @BeforeAll
  static void load() {
    String columns = ", few int, a int, b int, c numeric, d int, name text, j jsonb, rest text)";
    INDEXED.run("CREATE TABLE t (id int PRIMARY KEY" + columns);
    INDEXED.run("CREATE TABLE u (id int PRIMARY KEY, word text)");
    PLAIN.run("CREATE TABLE t (id int" + columns);
    PLAIN.run("CREATE TABLE u (id int, word text)");
    for (String index : List.of("a", "b DESC", "few, c", "j")) {
      INDEXED.run("CREATE INDEX t_" + index.charAt(0) + " ON t (" + index + ")");
    }
    INDEXED.run("CREATE UNIQUE INDEX t_d ON t (d NULLS FIRST, a DESC)");
    for (QueryHarness database : List.of(INDEXED, PLAIN)) {
      database.run(
          "INSERT INTO t SELECT i, nullif(i % 3, 0), nullif(i * 7 % 101, 50), nullif(i * 11 % 103,"
              + " 50), i * 13 % 1009 / 2.0, nullif(i / 2, 7), 'n' || i, to_jsonb(i), 'r' || i % 5"
              + " FROM generate_series(1, 6000) i");
      database.run("INSERT INTO u SELECT i, 'w' || i FROM generate_series(3, 6000) i");
    }
    INDEXED.analyze();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          20;  SELECT * FROM t ORDER BY a, id LIMIT 10
          30;  SELECT name || '!' FROM t ORDER BY a DESC, id DESC LIMIT 10 OFFSET 5
          20;  SELECT * FROM t WHERE few = 1 ORDER BY few, c DESC, id DESC LIMIT 10
          200; SELECT * FROM t WHERE rest = 'r1' ORDER BY a, id LIMIT 3
          20;  SELECT * FROM t WHERE (a, id) > (70, 5900) ORDER BY a, id LIMIT 10
          10;  SELECT * FROM t WHERE id < 5 OR id > 5995 OR id BETWEEN 3 AND 5 ORDER BY id
          30;  SELECT * FROM t WHERE (few, c) IN ((1, 4), (2, 9.5)) ORDER BY id
          130; SELECT * FROM t WHERE a = 3 OR d = 77 ORDER BY id
          130; SELECT * FROM t WHERE a = 7 AND b = 11 ORDER BY id
          30;  SELECT * FROM t WHERE c = 4 ORDER BY id
          80;  SELECT * FROM t WHERE d > 2985 ORDER BY id LIMIT 1
          2;   SELECT min(a), max(a) FROM t
          1;   SELECT max(c) FROM t WHERE few = 2
          0;   SELECT max(c) FROM t WHERE few = 9
          2;   SELECT * FROM t WHERE id = (SELECT max(id) FROM t)
          100; SELECT * FROM t JOIN u ON u.id = t.d ORDER BY t.id LIMIT 10
          40;  SELECT * FROM t LEFT JOIN u ON u.id = t.d ORDER BY a, t.id LIMIT 10 OFFSET 2
          6000; SELECT j FROM t ORDER BY j LIMIT 11
          6000; SELECT j FROM t WHERE j < '12' ORDER BY id
          """)
  void readsAtMost(int entries, String sql) {
    assertSame(sql);
    assertThat(INDEXED.data().entriesRead())
        .as("%s", INDEXED.explain(sql))
        .isLessThanOrEqualTo(entries);
  }

  @Test
  @Tag("slow")
  void randomConditionsAndOrders() {
    SeededRandom random = new SeededRandom(1);
    for (int i = 0; i < Integer.getInteger("massif.queries", 300); i++) {
      String from =
          " FROM t "
              + one(random, "", "", "", "JOIN u USING (id)", "LEFT JOIN u USING (id)")
              + " WHERE "
              + condition(random, random.nextInt(4));
      String direction = one(random, "", " DESC", " NULLS FIRST", " DESC NULLS LAST");
      String order = " ORDER BY " + column(random) + direction + ", id" + one(random, "", " DESC");
      assertSame(
          "SELECT "
              + one(random, "*", "id")
              + from
              + order
              + " LIMIT "
              + one(random, "1", "4", "3 OFFSET 4", "300")
              + one(random, "", "", " FOR UPDATE OF t", " FOR SHARE OF t SKIP LOCKED"));
      assertSame(
          "SELECT min("
              + column(random)
              + "), "
              + one(random, "max(" + column(random) + ")", "sum(id)")
              + from);
    }
  }

  private static String condition(SeededRandom random, int depth) {
    if (depth > 0) {
      return "("
          + condition(random, random.nextInt(depth))
          + one(random, " AND ", " OR ")
          + condition(random, depth - 1)
          + ")";
    }
    String operator = one(random, " = ", " = ", " < ", " <= ", " > ", " >= ");
    String values = "(" + value(random) + ", " + value(random) + ")";
    return switch (random.nextInt(7)) {
      case 0 -> column(random) + one(random, " IS NULL", " IS NOT NULL");
      case 1 -> column(random) + " IN " + values;
      case 2 -> one(random, "(few, c)", "(d, a)", "(b, id)") + operator + values;
      default -> column(random) + operator + value(random);
    };
  }

  private static String value(SeededRandom random) {
    return one(random, "0", "1", "1", "2", "2", "2.5", "7", "14", "100", "5990", "NULL");
  }

  private static String column(SeededRandom random) {
    return COLUMNS.get(random.nextInt(COLUMNS.size()));
  }

  private static String one(SeededRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static void assertSame(String sql) {
    assertThat(QueryHarness.lines(INDEXED.run(sql)))
        .as(() -> sql + ": " + INDEXED.explain(sql))
        .isEqualTo(QueryHarness.lines(PLAIN.run(sql)));
  }
}
