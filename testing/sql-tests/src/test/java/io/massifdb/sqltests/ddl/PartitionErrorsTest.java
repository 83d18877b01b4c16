package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/// Which table of a tree of partitions the error of a constraint names.
class PartitionErrorsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @BeforeAll
  static void create() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(
          c,
          """
          CREATE TABLE kinds (id int, sub int, PRIMARY KEY (id, sub)) PARTITION BY LIST (id);
          CREATE TABLE kinds_1 PARTITION OF kinds DEFAULT;
          CREATE TABLE t (id int, sub int, free int, CONSTRAINT fk FOREIGN KEY (id, sub)
            REFERENCES kinds MATCH FULL DEFERRABLE) PARTITION BY LIST (id);
          CREATE TABLE t_1 PARTITION OF t FOR VALUES IN (1);
          CREATE TABLE t_rest PARTITION OF t DEFAULT PARTITION BY LIST (sub);
          CREATE TABLE t_leaf PARTITION OF t_rest DEFAULT;
          CREATE TABLE top (LIKE t) PARTITION BY LIST (id);
          INSERT INTO kinds VALUES (1, 1), (2, 2);
          INSERT INTO t VALUES (1, 1, 1), (2, 2, NULL)
          """);
    }
  }

  /// The messages are those of PostgreSQL 15.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INSERT INTO t VALUES (3, 3) | insert or update on table "t_leaf" violates foreign key constraint "fk"
          UPDATE t SET id = 3 WHERE id = 1 | insert or update on table "t_leaf" violates foreign key constraint "fk"
          ALTER TABLE t ALTER CONSTRAINT fk NOT DEFERRABLE; INSERT INTO t VALUES (3, 3) | insert or update on table "t_leaf" violates foreign key constraint "fk"
          SET CONSTRAINTS ALL DEFERRED; INSERT INTO t VALUES (3, 3) | insert or update on table "t_leaf" violates foreign key constraint "fk"
          SET CONSTRAINTS ALL DEFERRED; INSERT INTO t VALUES (3, NULL) | insert or update on table "t_leaf" violates foreign key constraint "fk"
          ALTER TABLE t ADD CONSTRAINT more FOREIGN KEY (id, free) REFERENCES kinds MATCH FULL | insert or update on table "t_leaf" violates foreign key constraint "more"
          ALTER TABLE t ADD CONSTRAINT low CHECK (id < 2) | check constraint "low" of relation "t_leaf" is violated by some row
          ALTER TABLE t ALTER free SET NOT NULL | column "free" of relation "t_leaf" contains null values
          ALTER TABLE top ATTACH PARTITION t FOR VALUES IN (1) | partition constraint of relation "t_leaf" is violated by some row
          CREATE TABLE t_2 PARTITION OF t FOR VALUES IN (2) | updated partition constraint for default partition "t_rest" would be violated by some row
          """)
  void aViolatingRowIsNamedByItsPartition(String sql, String message) throws SQLException {
    assertThat(error(sql).getMessage()).isEqualTo(message);
  }

  @Test
  void theFieldsDescribeTheSameRow() throws SQLException {
    ServerErrorMessage deferred =
        error("SET CONSTRAINTS ALL DEFERRED; INSERT INTO t VALUES (3, 4)");
    assertThat(deferred.getTable()).isEqualTo("t_leaf");
    assertThat(deferred.getDetail()).startsWith("Key (id, sub)=(3, 4) is not present");
    ServerErrorMessage added =
        error(
            "UPDATE t SET free = 9 WHERE id = 2; ALTER TABLE t ADD FOREIGN KEY (id, free)"
                + " REFERENCES kinds");
    assertThat(added.getTable()).isEqualTo("t_leaf");
    assertThat(added.getDetail()).startsWith("Key (id, free)=(2, 9) is not present");
  }

  /// PostgreSQL names `kinds_1`, and a constraint that it has made for that partition.
  @Test
  void aReferencedRowIsNamedAsTheKeyDeclaresIt() throws SQLException {
    assertThat(error("DELETE FROM kinds WHERE id = 2").getMessage())
        .isEqualTo(
            "update or delete on table \"kinds\" violates foreign key constraint \"fk\" on table"
                + " \"t\"");
  }

  @Test
  void noColumnCanBeTakenForThePartition() throws SQLException {
    String sql = "CREATE TABLE odd (tableoid bigint) PARTITION BY LIST (tableoid)";
    assertThat(error(sql).getMessage())
        .isEqualTo("column name \"tableoid\" conflicts with a system column name");
  }

  private static ServerErrorMessage error(String sql) throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      PSQLException error = assertThrows(PSQLException.class, () -> run(c, "BEGIN", sql, "COMMIT"));
      return requireNonNull(error.getServerErrorMessage());
    }
  }
}
