package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Plans are printed without a catalog, also those whose constants name objects.
class StatementPlansTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @Test
  void aConstantThatNamesAnObjectIsShown() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "CREATE TABLE note (id int PRIMARY KEY, body text, of regclass, many regrole[])");
      Map<String, String> shown =
          Map.of(
              "to_tsvector('english', body) @@ to_tsquery('english', 'cat')",
              "'english'::regconfig",
              "ts_lexize('simple', body) IS NULL",
              "::regdictionary",
              "of = 1259::regclass",
              "1259",
              "many = ARRAY[10::regrole]",
              "10");
      for (Map.Entry<String, String> condition : shown.entrySet()) {
        String query = "SELECT count(*) FROM note WHERE " + condition.getKey();
        run(c, "SELECT pg_stat_statements_reset()", query);
        assertThat(rows(c, "SELECT plan FROM massif_internal.massif_statements"))
            .anyMatch(plan -> plan.contains(condition.getValue()) && plan.contains("note"));
        assertThat(rows(c, "EXPLAIN " + query)).anyMatch(it -> it.contains(condition.getValue()));
      }
    }
  }
}
