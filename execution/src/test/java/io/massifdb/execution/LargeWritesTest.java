package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Counts what a large statement spools, and how often its writes go back in an index. A flush
/// overlaps an earlier one only if they do.
class LargeWritesTest {
  private static final int ROWS = 34_000;

  private final QueryHarness database = new QueryHarness();

  @BeforeEach
  void createTable() {
    database.run("CREATE TABLE t (id int PRIMARY KEY, n int, s text); CREATE INDEX ON t (s)");
  }

  private void fill(int rows) {
    database.run("INSERT INTO t SELECT g, g, md5(g::text) FROM generate_series(1, " + rows + ") g");
  }

  private int stepsBack() {
    Map<Key, Key> last = new HashMap<>();
    int steps = 0;
    for (Key key : database.data().written()) {
      Key before = last.put(Keys.indexPrefix(key), key);
      steps += before != null && before.compareTo(key) > 0 ? 1 : 0;
    }
    return steps;
  }

  @Test
  void rowsAreWrittenInKeyOrderWithoutSpools() {
    fill(ROWS);
    assertThat(List.of(database.spilledBytes(), (long) stepsBack())).containsExactly(0L, 0L);
    for (String sql :
        List.of(
            "UPDATE t SET n = n + 1",
            "UPDATE t SET s = md5(s)",
            "INSERT INTO t SELECT id + 100000, n, s FROM t",
            "DELETE FROM t WHERE id > 1000")) {
      database.run(sql);
      assertThat(List.of(database.spilledBytes(), (long) stepsBack()))
          .as(sql)
          .containsExactly(0L, 0L);
    }
    assertThat(database.data().size()).isEqualTo(2_000);
  }

  @Test
  void uniqueKeysAreSortedToo() {
    database.run("CREATE TABLE u (id text PRIMARY KEY, e text UNIQUE)");
    database.data().checkAtCommit();
    String rows = "INSERT INTO u SELECT md5(%s), md5('e' || g) FROM generate_series(1, 9000) g";
    assertThatThrownBy(() -> database.run(rows.formatted("(g % 8999)::text")))
        .hasMessageContaining("u_pkey");
    database.run(rows.formatted("g::text"));
    assertThat(stepsBack()).isZero();
    database.run("DELETE FROM u");
    assertThat(stepsBack()).isZero();
    assertThat(database.data().size()).isZero();
  }

  @Test
  void rowsOfTenantsThatTakeTurnsAreSorted() {
    database.data().checkAtCommit();
    for (int tenants : List.of(100, 10_000)) {
      database.run("CREATE TABLE o%d (t int, id int, PRIMARY KEY (t, id))".formatted(tenants));
      database.run(
          "INSERT INTO o%d SELECT g %% %<d, g FROM generate_series(1, 20000) g".formatted(tenants));
      assertThat(stepsBack()).as("%d tenants", tenants).isZero();
    }
    assertThat(database.data().size()).isEqualTo(40_000);
  }

  @Test
  void aLateRowLeavesTheOthersOfAnOrderedLoadUnsorted() {
    database.data().checkAtCommit();
    database.setOperatorBytes(1 << 20);
    database.run("CREATE TABLE o (id int PRIMARY KEY)");
    database.run(
        "INSERT INTO o SELECT CASE g WHEN 9000 THEN 0 ELSE g END FROM generate_series(1, 20000) g");
    assertThat(List.of(database.spilledBytes(), (long) stepsBack())).containsExactly(0L, 1L);
    assertThat(database.data().size()).isEqualTo(20_000);
  }

  @Test
  void entriesThatSpillKeepTheirOrder() {
    database.setOperatorBytes(32 << 10);
    database.run("INSERT INTO t SELECT g, g, 'same' FROM generate_series(1, 3000) g");
    // Each row deletes the entry that its neighbour then writes.
    database.run("UPDATE t SET id = id + 1");
    assertThat(database.run("SELECT count(*), min(id) FROM t WHERE s = 'same'").rows())
        .containsExactly(List.of("3000", "2"));
    assertThat(database.data().size()).isEqualTo(6_000);
  }
}
