package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Joins of inputs that come in the order of the keys give what joins by hash give.
class MergeJoinTest {
  private static final QueryHarness DATABASE = new QueryHarness();
  private static final PlannerSettings MERGES =
      PlannerSettings.without(Technique.HASH_JOIN, Technique.LOOKUP_JOIN);
  private static final PlannerSettings HASHES =
      PlannerSettings.without(Technique.MERGE_JOIN, Technique.LOOKUP_JOIN);

  /// Runs of equal keys are longer than a batch, so that they cross its boundaries.
  @BeforeAll
  static void createTables() {
    DATABASE.run("CREATE TABLE head (id int PRIMARY KEY, part int, name text)");
    DATABASE.run(
        "CREATE TABLE line (line_id bigint, line_part int, v int, PRIMARY KEY (line_id, line_part,"
            + " v))");
    DATABASE.run("CREATE TABLE tag (ref int, label text)");
    DATABASE.run("CREATE INDEX tag_ref ON tag (ref) INCLUDE (label)");
    DATABASE.run("CREATE INDEX tag_label ON tag (label)");
    DATABASE.run("INSERT INTO head SELECT i, i % 3, 'n' || i % 10 FROM generate_series(1, 3000) i");
    DATABASE.run(
        "INSERT INTO line SELECT CASE WHEN i < 4000 THEN 7 ELSE i / 3 END, i % 3, i"
            + " FROM generate_series(1, 9000) i WHERE i % 10 > 0");
    DATABASE.run(
        "INSERT INTO tag SELECT CASE WHEN i % 4 > 0 THEN i % 2500 / 2 END, 'n' || i % 12"
            + " FROM generate_series(1, 5000) i");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "head JOIN line ON head.id = line_id",
        "head JOIN line ON head.id = line_id AND head.part = line_part",
        "head JOIN line ON head.id = line_id AND v % 5 > head.part",
        "head LEFT JOIN line ON head.id = line_id",
        "head LEFT JOIN line ON head.id = line_id AND v % 50 = 0",
        "line LEFT JOIN head ON head.id = line_id AND head.part = 1",
        "line JOIN head ON head.id = line_id AND head.id > 2900",
        "head JOIN tag ON tag.ref = head.id",
        "tag LEFT JOIN head ON tag.ref = head.id",
        "tag JOIN (SELECT ref AS r FROM tag WHERE ref < 100) t ON tag.ref = r",
        "(SELECT ref FROM tag) t JOIN line ON line_id = t.ref JOIN head ON head.id = line_id",
        "head JOIN line ON head.id = line_id AND v < 0",
        "head LEFT JOIN (SELECT * FROM line WHERE v < 0) l ON head.id = line_id",
      })
  void theAnswerIsThatOfAHashJoin(String join) {
    check("SELECT count(*), sum(hashtext(q::text)::bigint) FROM (SELECT * FROM " + join + ") q");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*), sum(id) FROM head WHERE EXISTS"
            + " (SELECT 1 FROM line WHERE line_id = head.id)",
        "SELECT count(*), sum(id) FROM head WHERE NOT EXISTS"
            + " (SELECT 1 FROM line WHERE line_id = head.id AND v % 3 = 1)",
        "SELECT count(*), sum(v) FROM line WHERE EXISTS (SELECT 1 FROM tag WHERE ref = line_id)",
        "SELECT count(*), sum(v) FROM line WHERE NOT EXISTS"
            + " (SELECT 1 FROM tag WHERE ref = line_id)",
      })
  void soItIsForSemiAndAntiJoins(String sql) {
    check(sql);
  }

  private static void check(String sql) {
    DATABASE.setSettings(HASHES);
    assertThat(explained(sql)).contains("Hash").doesNotContain("Merge");
    String expected = QueryHarness.lines(DATABASE.run(sql));
    DATABASE.setSettings(MERGES);
    assertThat(explained(sql)).contains("Merge");
    assertThat(QueryHarness.lines(DATABASE.run(sql))).isEqualTo(expected);
  }

  private static String explained(String sql) {
    return String.join("\n", DATABASE.explain(sql));
  }

  @Test
  void theRowsNeedNoSortAfterwards() {
    DATABASE.setSettings(MERGES);
    String inner = "SELECT id, v FROM head JOIN line ON id = line_id ORDER BY line_id";
    assertThat(explained(inner)).contains("Merge Join", "Merge Cond: (line_id = id)");
    assertThat(explained(inner)).doesNotContain("Sort");
    assertThat(DATABASE.run(inner).rows())
        .extracting(row -> Long.valueOf(row.getFirst()))
        .isSorted()
        .hasSizeGreaterThan(5000);
    String left = "SELECT id, v FROM head LEFT JOIN line ON id = line_id ORDER BY id";
    assertThat(explained(left)).contains("Merge Left Join").doesNotContain("Sort");
    assertThat(DATABASE.run(left).rows())
        .anyMatch(row -> row.getLast() == null)
        .extracting(row -> Long.valueOf(row.getFirst()))
        .isSorted();
  }

  /// One side's rows are not kept: the join needs no more than a batch and its matches.
  @Test
  void itNeedsLittleMemory() {
    DATABASE.setSettings(MERGES);
    DATABASE.setOperatorBytes(2_000);
    try {
      assertThat(QueryHarness.lines(DATABASE.run("SELECT count(*) FROM head JOIN tag ON ref = id")))
          .isEqualTo(QueryHarness.lines(DATABASE.run("SELECT count(*) FROM tag WHERE ref > 0")));
    } finally {
      DATABASE.setOperatorBytes(MemoryBudget.DEFAULT_BYTES / 4);
    }
  }
}
