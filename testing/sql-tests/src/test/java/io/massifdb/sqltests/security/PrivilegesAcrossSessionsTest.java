package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Privileges of several users whose sessions share plans, on several nodes.
class PrivilegesAcrossSessionsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  private static Connection connect(int node, String user) throws SQLException {
    return CLUSTER.connect(node, user, "massif");
  }

  private static int count(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      int rows = 0;
      while (result.next()) {
        rows++;
      }
      return rows;
    }
  }

  private static void assertDenied(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo("42501"));
  }

  @Test
  void aPlanThatAnotherUserMadeGivesNoRights() throws SQLException {
    try (Connection owner = connect(0, "massif");
        Connection reader = makeAndConnect(owner, "plan_reader")) {
      run(owner, "CREATE TABLE planned (id int PRIMARY KEY, v text)");
      run(owner, "INSERT INTO planned VALUES (1, 'a'), (2, 'b')");
      // Often enough for the plan of the text, and that of its shape, to be there.
      for (int i = 1; i <= 4; i++) {
        assertThat(count(owner, "SELECT v FROM planned WHERE id = " + i % 2)).isEqualTo(i % 2);
      }
      assertDenied(() -> count(reader, "SELECT v FROM planned WHERE id = 1"));
      assertDenied(() -> count(reader, "SELECT v FROM planned WHERE id = 7"));
      run(owner, "GRANT SELECT ON planned TO plan_reader");
      assertThat(count(reader, "SELECT v FROM planned WHERE id = 1")).isEqualTo(1);
      assertDenied(() -> run(reader, "UPDATE planned SET v = 'x' WHERE id = 1"));
    }
  }

  @Test
  void aRoleCanBeDroppedOnceItsTemporaryTablesAreGone() throws SQLException {
    try (Connection connection = connect(0, "massif")) {
      run(connection, "CREATE ROLE passing", "SET ROLE passing", "CREATE TEMP TABLE notes (i int)");
      run(connection, "RESET ROLE");
      assertThatThrownBy(() -> run(connection, "DROP ROLE passing"))
          .hasFieldOrPropertyWithValue("SQLState", "2BP01");
      run(connection, "DROP TABLE notes", "DROP ROLE passing", "CREATE TEMP TABLE notes (i int)");
      assertThat(count(connection, "SELECT FROM pg_roles WHERE rolname = 'passing'")).isZero();
    }
  }

  private static Connection makeAndConnect(Connection owner, String name) throws SQLException {
    run(owner, "CREATE ROLE " + name + " LOGIN");
    return connect(0, name);
  }

  @Test
  void theOwnerOfADatabaseMakesTablesInItsPublicSchema() throws SQLException {
    try (Connection administrator = connect(0, "massif")) {
      run(administrator, "CREATE ROLE shop LOGIN", "CREATE DATABASE shop OWNER shop");
      try (Connection owner = CLUSTER.connect(0, "shop", "shop")) {
        run(
            owner,
            "CREATE TABLE goods (id int PRIMARY KEY)",
            "GRANT USAGE ON SCHEMA public TO shop");
        assertThat(count(owner, "SELECT id FROM goods")).isZero();
      }
      try (Connection stranger = connect(0, "shop")) {
        assertDenied(() -> run(stranger, "CREATE TABLE goods (id int PRIMARY KEY)"));
      }
    }
  }

  @Test
  void whatIsRevokedEndsForStatementsThatArePrepared() throws SQLException {
    try (Connection owner = connect(0, "massif");
        Connection reader = makeAndConnect(owner, "prepared_reader")) {
      run(owner, "CREATE TABLE prepared (id int PRIMARY KEY)", "INSERT INTO prepared VALUES (1)");
      run(owner, "GRANT SELECT ON prepared TO prepared_reader");
      try (PreparedStatement select = reader.prepareStatement("SELECT id FROM prepared")) {
        for (int i = 0; i < 8; i++) {
          select.executeQuery().close();
        }
        run(owner, "REVOKE SELECT ON prepared FROM prepared_reader");
        assertDenied(() -> select.executeQuery().close());
      }
    }
  }

  @Test
  void grantsHoldOnEveryNode() throws SQLException {
    try (Connection owner = connect(0, "massif")) {
      run(owner, "CREATE ROLE far_reader LOGIN", "CREATE TABLE far (id int PRIMARY KEY)");
      try (Connection reader = connect(1, "far_reader")) {
        assertDenied(() -> count(reader, "SELECT id FROM far"));
        run(owner, "GRANT SELECT ON far TO far_reader");
        assertThat(count(reader, "SELECT id FROM far")).isZero();
        run(owner, "REVOKE SELECT ON far FROM far_reader");
        assertDenied(() -> count(reader, "SELECT id FROM far"));
      }
    }
  }

  @Test
  void withoutPasswordsOnlyARoleWithLoginGetsIn() throws SQLException {
    try (Connection owner = connect(0, "massif")) {
      run(owner, "CREATE ROLE barred", "CREATE USER left_us", "DROP ROLE left_us");
      for (String name : List.of("anybody", "barred", "left_us", "pg_monitor", "Massif")) {
        // The role is checked before the database, which psql names after the user.
        for (String database : List.of("massif", name)) {
          assertThatThrownBy(() -> CLUSTER.connect(1, name, database))
              .as(name)
              .isInstanceOfSatisfying(
                  SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("28000"));
        }
      }
      run(owner, "ALTER ROLE barred LOGIN VALID UNTIL '2001-01-01'");
      connect(1, "barred").close();
    }
  }

  @Test
  void aRoleThatIsDroppedLeavesItsSessionWithNothing() throws SQLException {
    try (Connection owner = connect(0, "massif");
        Connection gone = makeAndConnect(owner, "soon_gone")) {
      run(owner, "CREATE TABLE kept (id int PRIMARY KEY)", "DROP ROLE soon_gone");
      assertDenied(() -> count(gone, "SELECT id FROM kept"));
      assertDenied(() -> run(gone, "SET SESSION AUTHORIZATION massif"));
      assertDenied(() -> run(gone, "DROP TABLE kept"));
      assertDenied(() -> run(gone, "CREATE TEMP VIEW borrowed AS SELECT * FROM kept"));
      run(owner, "CREATE ROLE soon_gone SUPERUSER");
      assertDenied(() -> count(gone, "SELECT id FROM kept"));
      assertDenied(() -> run(gone, "SET SESSION AUTHORIZATION massif"));
    }
  }

  @Test
  void aViewCannotBeGivenToARoleWithMoreRights() throws SQLException {
    try (Connection owner = connect(0, "massif");
        Connection clerk = makeAndConnect(owner, "clerk")) {
      run(owner, "CREATE ROLE payroll", "CREATE TABLE salary (amount int)");
      run(owner, "ALTER TABLE salary OWNER TO payroll");
      run(clerk, "CREATE TEMP VIEW v AS SELECT * FROM salary", "GRANT ALL ON v TO PUBLIC");
      assertDenied(() -> run(clerk, "REASSIGN OWNED BY clerk TO payroll"));
      assertDenied(() -> run(clerk, "ALTER VIEW v OWNER TO payroll"));
      assertDenied(() -> count(clerk, "SELECT * FROM v"));
      run(owner, "GRANT payroll TO clerk");
      run(clerk, "REASSIGN OWNED BY clerk TO payroll");
      assertThat(count(clerk, "SELECT * FROM v")).isZero();
    }
  }

  @Test
  void aRoleThatChangesDuringThePasswordExchangeIsNotLetIn() throws SQLException {
    try (Connection owner = connect(0, "massif")) {
      for (String change :
          List.of(
              "DROP ROLE racer",
              "DROP ROLE racer; CREATE ROLE racer LOGIN SUPERUSER PASSWORD 'x'",
              "ALTER ROLE racer NOLOGIN",
              "ALTER ROLE racer PASSWORD 'y'")) {
        run(owner, "DROP ROLE IF EXISTS racer", "CREATE ROLE racer LOGIN PASSWORD 'x'");
        SqlServices services = CLUSTER.running().nodes().getFirst().node().services();
        Authentication proof =
            new Authentication.Password(
                services.catalog().latest().role("racer").orElseThrow().scramVerifier());
        open(services, proof).close();
        run(owner, change);
        assertThatThrownBy(() -> open(services, proof))
            .as(change)
            .isInstanceOfSatisfying(
                SqlException.class,
                error ->
                    assertThat(error.state())
                        .isEqualTo(SqlState.INVALID_AUTHORIZATION_SPECIFICATION));
      }
    }
  }

  private static Session open(SqlServices services, Authentication proof) {
    Map<String, String> parameters = Map.of("user", "racer", "database", "massif");
    return new Session(services, new MessageWriter((_, _) -> {}), 1, 1, parameters, proof);
  }

  @Test
  void whoMayNotConnectIsTurnedAway() throws SQLException {
    try (Connection owner = connect(0, "massif")) {
      run(owner, "CREATE ROLE outsider LOGIN");
      connect(0, "outsider").close();
      run(owner, "REVOKE CONNECT ON DATABASE massif FROM PUBLIC");
      try {
        assertDenied(() -> connect(0, "outsider").close());
        run(owner, "GRANT CONNECT ON DATABASE massif TO outsider");
        connect(0, "outsider").close();
      } finally {
        run(owner, "GRANT CONNECT ON DATABASE massif TO PUBLIC");
      }
    }
  }
}
