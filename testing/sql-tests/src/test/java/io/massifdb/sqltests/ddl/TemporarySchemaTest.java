package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Nothing in the catalog may name a temporary schema that is gone, because `pg_dump` then fails.
class TemporarySchemaTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @Test
  void itTakesNoTextSearchObject() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(session, "CREATE TEXT SEARCH CONFIGURATION words (COPY = english)");
      String schema = temporarySchema(session);
      for (String sql :
          List.of(
              "CREATE TEXT SEARCH CONFIGURATION pg_temp.brief (COPY = english)",
              "CREATE TEXT SEARCH DICTIONARY pg_temp.brief (TEMPLATE = simple)",
              "ALTER TEXT SEARCH CONFIGURATION words SET SCHEMA " + schema)) {
        assertThatThrownBy(() -> run(session, sql))
            .as(sql)
            .hasFieldOrPropertyWithValue("SQLState", "0A000")
            .hasMessageContaining("temporary schema");
      }
    }
  }

  @Test
  void itsFirstTableMayHaveExpressions() throws SQLException {
    for (String rest :
        List.of(") PARTITION BY RANGE ((a + 1))", ", EXCLUDE USING btree ((a + 1) WITH =))")) {
      try (Connection session = CLUSTER.connect(0)) {
        run(session, "CREATE TEMP TABLE first (a int" + rest);
        assertThat(rows(session, "TABLE first")).isEmpty();
        run(session, "DISCARD TEMP");
      }
    }
  }

  @Test
  void itsDefaultPrivilegesGoWithIt() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(
          session,
          "ALTER DEFAULT PRIVILEGES IN SCHEMA %s GRANT SELECT ON TABLES TO PUBLIC"
              .formatted(temporarySchema(session)));
      assertThat(rows(session, "TABLE pg_default_acl")).hasSize(1);
      run(session, "DISCARD TEMP");
      assertThat(rows(session, "TABLE pg_default_acl")).isEmpty();
    }
  }

  private static String temporarySchema(Connection session) throws SQLException {
    run(session, "CREATE TEMP TABLE scratch ()");
    return rows(session, "SELECT pg_my_temp_schema()::regnamespace").getFirst();
  }
}
