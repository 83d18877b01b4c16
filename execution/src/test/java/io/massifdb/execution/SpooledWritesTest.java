package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Statements that write do the same when their rows go through the disk.
class SpooledWritesTest {
  private static List<Object> results(long operatorBytes) {
    QueryHarness database = new QueryHarness();
    database.setOperatorBytes(operatorBytes);
    List<Object> results = new ArrayList<>();
    for (String sql :
        List.of(
            "CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE, v text)",
            "INSERT INTO t SELECT i, i, 'v' || i FROM generate_series(1, 4000) i RETURNING id",
            "UPDATE t SET id = id + 1, u = u + 1 RETURNING id, v",
            "UPDATE t SET u = -u FROM generate_series(1, 9000) g WHERE id = g % 3000",
            "DELETE FROM t USING generate_series(1, 9000) g WHERE id = g % 2500",
            "SELECT count(*), sum(id), sum(u), min(v) FROM t")) {
      results.add(database.run(sql));
    }
    return results;
  }

  @Test
  void littleMemoryChangesNoResult() {
    assertThat(results(16 << 10)).isEqualTo(results(64 << 20));
  }
}
