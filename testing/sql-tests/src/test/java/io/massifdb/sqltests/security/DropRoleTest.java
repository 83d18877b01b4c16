package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.util.PSQLException;

/// A refused DROP ROLE says in the words of PostgreSQL 18 what depends on the role.
class DropRoleTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static List<String> detail(Connection sql, String roles) {
    PSQLException error = assertThrows(PSQLException.class, () -> run(sql, "DROP ROLE " + roles));
    assertThat(error.getSQLState()).isEqualTo("2BP01");
    String detail = requireNonNull(error.getServerErrorMessage()).getDetail();
    return requireNonNull(detail).lines().toList();
  }

  @Test
  void namesWhatTheRoleOwnsAndMayUse() throws SQLException {
    try (Connection sql = CLUSTER.connect(0)) {
      run(
          sql,
          "CREATE ROLE idle",
          "CREATE ROLE clerk",
          "CREATE SCHEMA office AUTHORIZATION clerk",
          "CREATE TABLE office.files (id int, note text)",
          "GRANT SELECT, UPDATE (note) ON office.files TO clerk",
          "CREATE POLICY own ON office.files TO clerk USING (true)",
          "CREATE FUNCTION twice(int) RETURNS int LANGUAGE sql AS 'SELECT $1 * 2'",
          "ALTER FUNCTION twice OWNER TO clerk",
          "ALTER DEFAULT PRIVILEGES FOR ROLE clerk GRANT SELECT ON TABLES TO PUBLIC",
          "SELECT lo_create(90001), lo_create(90002)",
          "GRANT SELECT ON LARGE OBJECT 90001 TO clerk",
          "ALTER LARGE OBJECT 90002 OWNER TO clerk",
          "GRANT CONNECT ON DATABASE massif TO clerk",
          "GRANT USAGE ON LANGUAGE plpgsql TO clerk",
          "GRANT USAGE ON TYPE inet TO clerk",
          "GRANT EXECUTE ON FUNCTION pg_stat_reset() TO clerk",
          "CREATE DATABASE annex");
      try (Connection annex = CLUSTER.connect(0, "massif", "annex")) {
        run(
            annex,
            "CREATE SCHEMA one AUTHORIZATION clerk",
            "CREATE SCHEMA two AUTHORIZATION clerk");
      }
      assertThat(detail(sql, "idle, clerk"))
          .containsExactlyInAnyOrder(
              "privileges for database massif",
              "privileges for type inet",
              "privileges for function pg_stat_reset()",
              "privileges for language plpgsql",
              "owner of schema office",
              "privileges for table office.files",
              "privileges for column note of table office.files",
              "target of policy own on table office.files",
              "owner of function twice(integer)",
              "owner of default privileges on new relations belonging to role clerk",
              "privileges for large object 90001",
              "owner of large object 90002",
              "2 objects in database annex")
          .endsWith("2 objects in database annex");
    }
  }

  @Test
  void namesAHundredLargeObjectsAndCountsTheRest() throws SQLException {
    try (Connection sql = CLUSTER.connect(0)) {
      run(sql, "CREATE ROLE hoarder", "CREATE ROLE manager CREATEROLE", "CREATE DATABASE attic");
      run(sql, "GRANT hoarder TO manager WITH ADMIN OPTION", "SET ROLE hoarder");
      run(sql, "SELECT lo_create(i) FROM generate_series(70001, 70102) i", "SET ROLE manager");
      assertThat(detail(sql, "hoarder"))
          .hasSize(101)
          .startsWith("owner of large object 70001")
          .endsWith("owner of large object 70100", "and 2 other objects");
      try (Connection attic = CLUSTER.connect(0, "massif", "attic")) {
        assertThat(detail(attic, "hoarder")).containsExactly("102 objects in database massif");
      }
    }
  }

  @Test
  void namesTheMembershipsThatTheRoleHasGranted() throws SQLException {
    try (Connection sql = CLUSTER.connect(0)) {
      run(sql, "CREATE ROLE club", "CREATE ROLE host", "CREATE ROLE guest");
      run(sql, "GRANT club TO host WITH ADMIN OPTION", "GRANT club TO guest GRANTED BY host");
      assertThat(detail(sql, "host"))
          .containsExactly("privileges for membership of role guest in role club");
    }
  }
}
