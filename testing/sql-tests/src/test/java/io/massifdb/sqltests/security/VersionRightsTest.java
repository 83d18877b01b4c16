package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.server.embedded.EmbeddedCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rights follow PostgreSQL 18 in a cluster that reports 15, whose system tables cannot show all of
/// them. No PostgreSQL can answer for that.
@Tag("slow")
class VersionRightsTest {
  private EmbeddedCluster cluster;
  private Connection admin;

  @BeforeEach
  void start() throws SQLException {
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    admin =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(0) + "/massif", "massif", "");
    run(
        admin,
        "CREATE ROLE team; CREATE ROLE ann; CREATE ROLE bob; CREATE ROLE hr CREATEROLE",
        "CREATE TABLE t (id int PRIMARY KEY); ALTER TABLE t OWNER TO team");
  }

  @AfterEach
  void stop() throws SQLException {
    admin.close();
    cluster.close();
  }

  private String value(String query) throws SQLException {
    return String.join(" ", rows(admin, query));
  }

  private void as(String role, String sql) throws SQLException {
    run(admin, "SET SESSION AUTHORIZATION " + role);
    try {
      run(admin, sql);
    } finally {
      run(admin, "RESET SESSION AUTHORIZATION");
    }
  }

  private void fails(String role, String sql, String state) {
    assertThatThrownBy(() -> as(role, sql), "%s", sql)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }

  @Test
  void allGivesMaintainThoughVersion15DoesNotShowIt() throws SQLException {
    run(admin, "GRANT ALL ON t TO ann", "ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO ann");
    String acl = "SELECT relacl::text FROM pg_class WHERE relname = 't'";
    assertThat(value(acl)).isEqualTo("{team=arwdDxt/team,ann=arwdDxt/team}");
    as("ann", "REINDEX TABLE t");

    run(admin, PostgresVersion.V18.statement(), "CREATE TABLE later (id int PRIMARY KEY)");

    assertThat(value(acl)).isEqualTo("{team=arwdDxtm/team,ann=arwdDxtm/team}");
    as("ann", "REINDEX TABLE later");
  }

  @Test
  void anOwnerThatRevokedAllLosesMaintain() throws SQLException {
    run(admin, "REVOKE ALL ON t FROM team");
    fails("team", "REINDEX TABLE t", "42501");
    fails("team", "DO 'BEGIN LOCK t; END'", "42501");
  }

  @Test
  void aMaintainerMarksTheClusteredIndex() throws SQLException {
    run(admin, "CREATE INDEX \"By id\" ON t (id)", "GRANT MAINTAIN ON t TO ann");
    String marked = "SELECT count(*) FROM pg_index WHERE indisclustered";
    fails("bob", "CLUSTER t USING \"By id\"", "42501");
    assertThat(value(marked)).isEqualTo("0");
    as("ann", "CLUSTER t USING \"By id\"");
    assertThat(value(marked)).isEqualTo("1");
  }

  @Test
  void theNewerPredefinedRolesStayOutOfTheWayAt15() throws SQLException {
    String listed = "SELECT count(*) FROM pg_roles WHERE rolname = 'pg_maintain'";
    run(admin, "GRANT pg_monitor TO ann");
    assertThat(value(listed)).isEqualTo("0");
    fails("hr", "GRANT pg_maintain TO hr", "42501");
    fails("hr", "CREATE ROLE made IN ROLE pg_maintain", "42501");

    run(admin, "CREATE ROLE pg_maintain ROLE ann", PostgresVersion.V18.statement());

    assertThat(value(listed)).isEqualTo("1");
    fails("ann", "REINDEX TABLE t", "42501");
  }

  @Test
  void aMembershipKeepsTheInheritanceOfItsGrant() throws SQLException {
    run(admin, "GRANT team TO ann", "GRANT team TO bob WITH INHERIT TRUE");
    String inherit =
        "SELECT pg_has_role('ann', 'team', 'USAGE'), pg_has_role('bob', 'team', 'USAGE')";
    run(admin, "ALTER ROLE ann NOINHERIT", "ALTER ROLE bob NOINHERIT");
    assertThat(value(inherit)).isEqualTo("t|t");
  }

  @Test
  void createRoleReachesOnlyTheRolesThatItAdministers() throws SQLException {
    as("hr", "CREATE ROLE made; ALTER ROLE made LOGIN; GRANT made TO ann");
    fails("hr", "GRANT pg_read_all_data TO hr", "42501");
    fails("hr", "CREATE ROLE spy IN ROLE team", "42501");
    fails("hr", "ALTER ROLE ann PASSWORD 'taken'", "42501");
    fails("hr", "DROP ROLE bob", "42501");
  }

  @Test
  void aDumpOfVersion15NeedsNoGrantorToComeFirst() throws SQLException {
    run(admin, "GRANT team TO bob WITH ADMIN OPTION");
    as("bob", "GRANT team TO ann");
    String grantor = "SELECT grantor::regrole FROM pg_auth_members WHERE member = 'ann'::regrole";
    assertThat(value(grantor)).isEqualTo("massif");
    fails("massif", "REVOKE team FROM bob", "2BP01");

    run(admin, PostgresVersion.V18.statement());

    assertThat(value(grantor)).isEqualTo("bob");
  }

  @Test
  void aMembershipWithoutOptionsDoesNotLendTheAdminOptionOfItsRole() throws SQLException {
    run(
        admin,
        "GRANT team TO ann WITH ADMIN OPTION",
        "GRANT ann TO bob WITH INHERIT FALSE, SET FALSE");
    fails("bob", "GRANT team TO bob", "42501");
    fails("bob", "ALTER DEFAULT PRIVILEGES FOR ROLE ann GRANT ALL ON TABLES TO bob", "42501");
  }

  @Test
  void pgDumpallOfVersion15CannotDropTheOptionsUnnoticed() throws SQLException {
    String members = "SELECT count(*) FROM pg_auth_members WHERE roleid = 'team'::regrole";
    run(admin, "SET application_name = pg_dumpall", "GRANT team TO ann WITH INHERIT TRUE");
    assertThat(value(members)).isEqualTo("1");
    run(admin, "GRANT team TO bob WITH SET FALSE");
    fails("massif", members, "0A000");
  }
}
