package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plans that can stop early give the rows that plans without indexes give: for pages that end
/// within a batch or a group, for all rows, and when operators spill.
class RowGoalsTest {
  private static final QueryHarness INDEXED = new QueryHarness();
  private static final QueryHarness PLAIN = new QueryHarness();

  @BeforeAll
  static void load() {
    INDEXED.run("CREATE TABLE m (id int PRIMARY KEY, name text, mail text UNIQUE)");
    INDEXED.run("CREATE TABLE p (id int PRIMARY KEY, author int, day int, score int)");
    PLAIN.run("CREATE TABLE m (id int, name text, mail text)");
    PLAIN.run("CREATE TABLE p (id int, author int, day int, score int)");
    INDEXED.run("CREATE INDEX p_author ON p (author, day) INCLUDE (score)");
    INDEXED.run("CREATE INDEX p_day ON p (day) INCLUDE (author, score)");
    for (QueryHarness database : List.of(INDEXED, PLAIN)) {
      database.run(
          "INSERT INTO m SELECT i, 'n' || i % 50, 'm' || i FROM generate_series(1, 3000) i");
      // Author 2900 and day 700 each fill more than a batch. Every third member has no rows.
      database.run(
          """
          INSERT INTO p SELECT i,
            CASE WHEN i % 9 = 0 THEN 2900 WHEN i % 3 > 0 THEN nullif(i % 3000, 5) END,
            CASE WHEN i % 10 = 1 THEN 700 ELSE nullif(i * 7 % 1500, 14) END, i * 31 % 101
          FROM generate_series(1, 15000) i\
          """);
    }
    INDEXED.analyze();
    PLAIN.setSettings(PlannerSettings.without(Technique.LOOKUP_JOIN, Technique.MERGE_JOIN));
  }

  /// The limit is a parameter, so each plan is made for a page and then asked for other sizes too.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Incremental Sort; SELECT id, day, score FROM p ORDER BY day, score DESC, id
          Incremental Sort; SELECT id FROM p ORDER BY day DESC, id
          Streaming Aggregate; SELECT day, count(*), sum(score), count(DISTINCT author) FROM p GROUP BY day ORDER BY day DESC
          Streaming Aggregate; SELECT day, score, max(id) FROM p GROUP BY score, day HAVING max(id) > 50 ORDER BY day, 3
          Streaming Distinct; SELECT DISTINCT day, score FROM p ORDER BY day DESC, score
          Streaming Aggregate; SELECT m.id, count(p.id) FROM m LEFT JOIN p ON p.author = m.id GROUP BY m.id ORDER BY m.id DESC
          Lookup Left Join; SELECT m.id, p.id FROM m LEFT JOIN p ON p.author = m.id AND p.score > m.id % 90 ORDER BY m.id DESC, p.id
          Lookup Left Join; SELECT m.id, p.id FROM p RIGHT JOIN m ON p.author = m.id ORDER BY m.id, p.id
          Lookup Semi Join; SELECT id FROM m WHERE EXISTS (SELECT FROM p WHERE p.author = m.id) ORDER BY id DESC
          Lookup Anti Join; SELECT id FROM m WHERE NOT EXISTS (SELECT FROM p WHERE p.author = m.id) ORDER BY id
          Lookup Join; SELECT p.id, m.name FROM m JOIN p ON p.author = m.id ORDER BY p.day, p.id
          Presorted Key: day DESC; SELECT day, id, sum(score) OVER (PARTITION BY day ORDER BY id) FROM p ORDER BY day DESC, id
          Presorted Key: day; SELECT DISTINCT ON (day) day, id FROM p ORDER BY day, score, id
          With Ties; SELECT day, count(*) OVER (ORDER BY day), rank() OVER (ORDER BY day) FROM p ORDER BY day
          With Ties; SELECT id, dense_rank() OVER (ORDER BY day), sum(score) OVER (ORDER BY day) FROM p ORDER BY day, id DESC
          Window; SELECT id, row_number() OVER (ORDER BY id), lead(score) OVER (ORDER BY id) FROM p ORDER BY id
          Window; SELECT id, lag(score) OVER w, sum(score) OVER (w ROWS 2 PRECEDING) FROM p WINDOW w AS (ORDER BY id DESC) ORDER BY id DESC
          Merge Append; SELECT day FROM p UNION ALL SELECT id FROM m UNION ALL SELECT author FROM p ORDER BY 1 DESC
          Merge Append; SELECT k, count(*) FROM (SELECT day AS k FROM p UNION ALL SELECT id FROM m) u GROUP BY k ORDER BY k
          Apply Left Join; SELECT m.id, u.k FROM m LEFT JOIN (SELECT author, id AS k FROM p UNION ALL SELECT day, -id FROM p) u ON u.author = m.id ORDER BY m.id DESC, u.k
          Apply Join; SELECT id FROM p WHERE day <= (SELECT id FROM m WHERE mail = 'm701') ORDER BY day DESC, id
          Lookup Anti Join; SELECT id FROM m WHERE NOT EXISTS (SELECT FROM p WHERE p.day = m.id AND p.score > 70) ORDER BY id
          Streaming Aggregate; SELECT day, sum(score) FROM p GROUP BY day HAVING count(*) > 9 ORDER BY day
          Apply Join; SELECT m.id, p.id FROM m JOIN p ON p.id IN (m.id, m.id * 2) WHERE m.id < 5 ORDER BY 1, 2
          """)
  void pagesOfAllSizes(String node, String sql) {
    String page = sql + " LIMIT $1 OFFSET $2";
    String plan = String.join("\n", INDEXED.explain(sql + " LIMIT 10"));
    assertThat(plan).contains(node);
    for (String query : List.of(page, sql + " LIMIT coalesce($1, 0) OFFSET $2")) {
      assertThat(INDEXED.run(query, 0L, 0L).rows()).isEmpty();
    }
    List<List<String>> all = PLAIN.run(sql).rows();
    assertThat(INDEXED.run(sql + " LIMIT 10").rows()).as(plan).isEqualTo(first(all, 0, 10));
    for (long bytes : new long[] {20_000, MemoryBudget.DEFAULT_BYTES / 4}) {
      INDEXED.setOperatorBytes(bytes);
      for (long[] size : new long[][] {{1, 0}, {7, 3}, {1024, 1}, {100_000, 0}}) {
        assertThat(INDEXED.run(page, size[0], size[1]).rows())
            .as(() -> INDEXED.explain(page).toString())
            .isEqualTo(first(all, size[1], size[0]));
      }
    }
  }

  private static List<List<String>> first(List<List<String>> rows, long offset, long limit) {
    return rows.stream().skip(offset).limit(limit).toList();
  }

  /// The join of the small table is held in memory, and must keep the order when memory is short.
  @Test
  void aPageKeepsItsOrderThroughSubQueriesOfASmallTable() {
    String sql =
        """
        SELECT p.id, s.id FROM p JOIN (SELECT id FROM m ORDER BY name, id LIMIT 900) s ON s.id = p.author
        WHERE s.id NOT IN (SELECT author FROM p WHERE day = 21) OR s.id < 99 ORDER BY p.id DESC LIMIT 25\
        """;
    INDEXED.setOperatorBytes(2000);
    try {
      assertThat(INDEXED.explain(sql)).noneMatch(line -> line.contains("Sort Key: id DESC"));
      assertThat(INDEXED.run(sql).rows()).hasSize(25).isEqualTo(PLAIN.run(sql).rows());
    } finally {
      INDEXED.setOperatorBytes(MemoryBudget.DEFAULT_BYTES / 4);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          40;  SELECT id FROM (SELECT id, row_number() OVER (ORDER BY id DESC) AS n FROM p) s WHERE n <= 20 AND n > 15 ORDER BY id
          0;   SELECT id FROM (SELECT id, row_number() OVER (ORDER BY id) AS n FROM p) s WHERE n < -1
          100; SELECT day FROM p ORDER BY day FETCH FIRST 12 ROWS WITH TIES
          10;  SELECT m.id, r.id FROM m JOIN (SELECT id, author, row_number() OVER (PARTITION BY author ORDER BY day, id) AS n FROM p) r ON r.author = m.id AND r.n <= 2 WHERE m.mail = 'm2900' ORDER BY 2
          40;  SELECT m.id, s.n FROM m LEFT JOIN (SELECT author, count(*) AS n FROM p GROUP BY author) s ON s.author = m.id WHERE m.id < 8 ORDER BY 1
          100; SELECT m.id, p.id FROM m JOIN p ON p.day BETWEEN m.id AND m.id + 1 WHERE m.mail = 'm7' ORDER BY 2
          40;  SELECT id FROM p WHERE author = ANY (ARRAY(SELECT id FROM m WHERE id < 5)) ORDER BY id
          40;  SELECT id FROM m WHERE EXISTS (SELECT FROM p WHERE p.author = m.id AND p.day = 7) ORDER BY id
          10;  SELECT m.id, (SELECT max(day) FROM p WHERE author = m.id) FROM m WHERE id IN (3, 4, 2900) ORDER BY 1
          2;   SELECT max(k) FROM (SELECT day AS k FROM p UNION ALL SELECT id FROM m) u
          5;   SELECT count(*) FROM p LEFT JOIN m ON m.mail = 'm' || p.author LEFT JOIN m b ON b.id = p.day WHERE p.id <= 5
          10;  SELECT count(*) FROM m LEFT JOIN p ON p.author = m.id WHERE m.id = 4
          30;  SELECT m.id, l.id FROM m, LATERAL (SELECT * FROM p WHERE author = m.id ORDER BY day DESC LIMIT 1) l WHERE m.id BETWEEN 2899 AND 2901 AND l.day < 0
          10;  SELECT id FROM m WHERE id BETWEEN 2899 AND 2901 AND (name = 'n1' OR EXISTS (SELECT FROM p WHERE p.author = m.id)) ORDER BY id
          40;  SELECT id FROM m WHERE id <= 702 AND EXISTS (SELECT FROM p WHERE p.day = m.id) ORDER BY id DESC LIMIT 5
          31000; SELECT id FROM m WHERE id < 300 AND (id, id * 7 % 1500) NOT IN (SELECT author, day FROM p WHERE score < 5) ORDER BY id
          2;   SELECT m.id, l.id FROM m LEFT JOIN LATERAL (SELECT id FROM p WHERE author = m.id AND m.name = 'x' ORDER BY day LIMIT 1) l ON true WHERE m.id = 2900
          22000; SELECT count(p.id) FROM m LEFT JOIN (SELECT * FROM p ORDER BY score, id LIMIT 200) p ON p.id = m.id AND EXISTS (SELECT FROM m n WHERE n.id = m.id + 1)
          37000; SELECT count(p.id) FROM m LEFT JOIN p ON p.score = m.id AND EXISTS (SELECT FROM m n WHERE n.id = m.id + 1)
          0;   SELECT score, count(*) FROM p GROUP BY score ORDER BY 2 LIMIT 0
          0;   SELECT score, rank() OVER (ORDER BY score) FROM p JOIN m ON m.id = p.score LIMIT 0
          """)
  void readsAtMost(int entries, String sql) {
    String plan = String.join("\n", INDEXED.explain(sql));
    assertThat(INDEXED.run(sql).rows()).as(plan).isEqualTo(PLAIN.run(sql).rows());
    assertThat(INDEXED.data().entriesRead()).as(plan).isLessThanOrEqualTo(entries);
  }
}
