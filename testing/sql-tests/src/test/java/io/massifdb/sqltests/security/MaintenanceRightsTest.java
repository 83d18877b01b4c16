package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A superuser maintains a table of which another role owns one partition. That role's code fails
/// if it runs as the superuser.
@Tag("slow")
class MaintenanceRightsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @Test
  void maintenanceLendsNoRightsToTheOwnerOfAPartition() throws SQLException {
    try (Connection admin = CLUSTER.connect(0);
        Connection user = CLUSTER.connect(0)) {
      run(
          admin,
          "CREATE ROLE tenant; GRANT CREATE ON SCHEMA public TO tenant",
          "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)",
          "CREATE TABLE tree (id int PRIMARY KEY, v int, w int) PARTITION BY LIST (id)",
          "CREATE TABLE leaf PARTITION OF tree DEFAULT",
          "INSERT INTO tree VALUES (1, 1, 1)",
          "ALTER TABLE leaf OWNER TO tenant");
      run(
          user,
          "SET ROLE tenant",
          "CREATE FUNCTION mine(n int8) RETURNS int8 IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN ASSERT"
              + " current_user <> 'massif'; RETURN n; END $$",
          "ALTER TABLE leaf ADD CHECK (mine(v) > 0)",
          "CREATE INDEX ON leaf (mine(v)) WHERE mine(w) > 0",
          "CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM"
              + " public.mine(1); RETURN NEW; END $$",
          "CREATE TRIGGER fire BEFORE INSERT OR UPDATE OR DELETE ON leaf FOR EACH ROW EXECUTE"
              + " FUNCTION fire()",
          "CREATE MATERIALIZED VIEW kept AS SELECT mine(1)",
          "CREATE UNIQUE INDEX ON kept (mine)");
      run(
          admin,
          "ALTER TABLE tree ADD n float8 DEFAULT random()",
          "ALTER TABLE tree ADD g int GENERATED ALWAYS AS (id + 1) STORED",
          "ALTER TABLE tree ALTER v TYPE int8",
          "ALTER TABLE tree ALTER w TYPE int2 USING w + 1",
          "ALTER TABLE tree ADD CHECK (w > 0), ALTER v SET NOT NULL",
          "ALTER TABLE tree ADD FOREIGN KEY (id) REFERENCES t",
          "CREATE INDEX ON tree (w)",
          "CREATE INDEX CONCURRENTLY ON leaf (mine(w))",
          "REINDEX TABLE tree",
          "ANALYZE",
          "REFRESH MATERIALIZED VIEW kept",
          "REFRESH MATERIALIZED VIEW CONCURRENTLY kept");
      assertThat(rows(admin, "CHECK TABLE tree")).isEmpty();
      String then =
          " AS OF SYSTEM TIME '%s'"
              .formatted(rows(admin, "SELECT massif_cluster_time()").getFirst());
      run(
          admin,
          "CREATE DATABASE copy TEMPLATE massif" + then,
          "TRUNCATE tree",
          "RESTORE TABLE tree" + then,
          "DROP TABLE tree",
          "RESTORE TABLE tree" + then);
      assertThat(rows(admin, "SELECT id, v, w, g FROM tree")).containsExactly("1|1|2|2");
    }
  }
}
