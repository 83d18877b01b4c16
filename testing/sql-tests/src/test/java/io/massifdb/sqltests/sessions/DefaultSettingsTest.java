package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What sessions begin with, and databases that go while somebody uses them.
class DefaultSettingsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static String show(Connection connection, String name) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SHOW " + name)) {
      assertThat(result.next()).isTrue();
      return result.getString(1);
    }
  }

  @Test
  void theNearestDefaultCounts() throws SQLException {
    try (Connection administrator = CLUSTER.connect(0)) {
      run(
          administrator,
          "CREATE DATABASE begun",
          "CREATE ROLE beginner LOGIN",
          "CREATE ROLE other LOGIN",
          "ALTER DATABASE begun SET search_path = a, \"B\"",
          "ALTER DATABASE begun SET work_mem = '1MB'",
          "ALTER DATABASE begun SET lock_timeout = '1s'",
          "ALTER ROLE beginner SET work_mem = '2MB'",
          "ALTER ROLE beginner SET lock_timeout = '2s'",
          "ALTER ROLE beginner IN DATABASE begun SET lock_timeout = '3s'");
    }
    try (Connection beginner = CLUSTER.connect(0, "beginner", "begun")) {
      assertThat(show(beginner, "search_path")).isEqualTo("a, \"B\"");
      assertThat(show(beginner, "work_mem")).isEqualTo("2MB");
      assertThat(show(beginner, "lock_timeout")).isEqualTo("3s");
      run(beginner, "SET work_mem = '5MB'", "RESET work_mem");
      assertThat(show(beginner, "work_mem")).isEqualTo("2MB");
    }
    try (Connection elsewhere = CLUSTER.connect(0, "beginner", "massif")) {
      assertThat(show(elsewhere, "lock_timeout")).isEqualTo("2s");
    }
    try (Connection other = CLUSTER.connect(0, "other", "begun")) {
      assertThat(show(other, "work_mem")).isEqualTo("1MB");
    }
    try (Connection asking = CLUSTER.connect(0, "beginner", "begun?options=-c%20work_mem=7MB")) {
      assertThat(show(asking, "work_mem")).isEqualTo("7MB");
    }
  }

  @Test
  void aDefaultRoleCountsOnceItIsGranted() throws SQLException {
    try (Connection administrator = CLUSTER.connect(0)) {
      run(administrator, "CREATE USER tz", "CREATE ROLE alice", "ALTER ROLE tz SET role TO alice");
      try (Connection tz = CLUSTER.connect(0, "tz", "massif")) {
        assertThat(tz.getWarnings().getMessage()).contains("default role \"alice\" has no effect");
        assertThat(show(tz, "role")).isEqualTo("none");
      }
      assertThatThrownBy(() -> CLUSTER.connect(0, "tz", "massif?options=-c%20role=alice"))
          .hasMessageContaining("permission denied to set role");
      run(administrator, "GRANT alice TO tz");
      try (Connection tz = CLUSTER.connect(0, "tz", "massif")) {
        assertThat(show(tz, "role")).isEqualTo("alice");
      }
    }
  }

  @Test
  void theLastSuperuserThatCanLogInStays() throws SQLException {
    try (Connection administrator = CLUSTER.connect(0)) {
      run(administrator, "CREATE USER heir SUPERUSER", "ALTER ROLE massif NOLOGIN");
      try {
        assertThatThrownBy(() -> run(administrator, "DROP ROLE heir"))
            .hasMessageContaining("last superuser that can log in");
      } finally {
        run(administrator, "ALTER ROLE massif LOGIN");
      }
      run(administrator, "DROP ROLE heir");
    }
  }

  @Test
  @Tag("slow")
  void aDatabaseInUseGoesByForceOnly() throws SQLException {
    try (Connection administrator = CLUSTER.connect(0)) {
      run(administrator, "CREATE DATABASE used");
      try (Connection user = CLUSTER.connect(0, "massif", "used")) {
        assertThatThrownBy(() -> run(administrator, "DROP DATABASE used"))
            .isInstanceOfSatisfying(
                SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo("55006"));
        run(user, "SELECT 1");
        run(administrator, "DROP DATABASE used WITH (FORCE)");
        assertThatThrownBy(() -> run(user, "SELECT 1")).isInstanceOf(SQLException.class);
      }
    }
  }
}
