package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What must also hold from PostgreSQL 16 on, whose roles have rights that the target cannot
/// express.
abstract class ImportFromNewerVersion extends ImportFromVersion {
  private static final String ROLES = "vault, open, no_set, mixed, hr, hired, known, upkeep";

  ImportFromNewerVersion(int version) {
    super(version);
  }

  @Test
  void noRoleGainsARight() throws Exception {
    source.sql("massif", "CREATE DATABASE bank");
    target("massif", "CREATE ROLE known");
    source.sql(
        "bank",
        """
        CREATE ROLE vault; CREATE ROLE open; CREATE ROLE no_set; CREATE ROLE mixed IN ROLE open;
        CREATE ROLE known; CREATE ROLE upkeep IN ROLE pg_create_subscription; CREATE ROLE hr CREATEROLE;
        GRANT vault TO no_set WITH SET FALSE; GRANT vault TO mixed, known WITH INHERIT FALSE;
        GRANT SET ON PARAMETER session_replication_role TO upkeep;
        SET ROLE hr; CREATE ROLE hired; RESET ROLE;
        CREATE TABLE gold (id int PRIMARY KEY); INSERT INTO gold VALUES (1);
        GRANT SELECT ON gold TO vault, hired; GRANT ALL ON gold TO upkeep;
        ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO upkeep;
        CREATE POLICY bound ON gold AS RESTRICTIVE TO vault USING (false)\
        """);
    try {
      String report = String.join("\n", blockers(run("bank")));
      assertThat(report)
          .contains("\"no_set\" is a member of \"vault\" WITH SET FALSE")
          .contains("\"mixed\" is a member of \"vault\" WITH INHERIT FALSE and inherits from other")
          .contains("\"known\" is a member of \"vault\" and does not inherit")
          .contains("\"hr\" has CREATEROLE", "\"hired\" WITH INHERIT FALSE, SET FALSE")
          .contains("\"pg_create_subscription\", a predefined role", "SET ON PARAMETER");
      if (version >= 17) {
        assertThat(report)
            .contains("upkeep has the privilege MAINTAIN", "upkeep gets the privilege");
      }
      assertThat(blockers(run("bank", "--allow-fewer-rights")))
          .singleElement()
          .asString()
          .contains("restrictive policy bound of public.gold");

      source.sql("bank", "DROP POLICY bound ON gold");
      run("bank", "--allow-fewer-rights").succeeded();
      run("bank", "--cut-over").succeeded();
      source.sql("massif", "ALTER DATABASE bank ALLOW_CONNECTIONS true");
      assertOnlyLosses();
    } finally {
      source.sql("massif", "DROP DATABASE bank WITH (FORCE)");
      source.sql("massif", "DROP OWNED BY upkeep; DROP ROLE " + ROLES);
    }
  }

  private void assertOnlyLosses() throws Exception {
    RoleAbilities abilities = new RoleAbilities(source, "bank");
    Map<String, String> before = abilities.at(source.port());
    List<String> differences = RoleAbilities.differences(before, abilities.at(cluster.sqlPort(0)));
    assertThat(differences)
        .contains("hr: CREATE ROLE attempt: allowed -> denied")
        .allMatch(it -> it.endsWith("-> " + RoleAbilities.DENIED));
  }

  @Test
  void aMembershipThatChangesDuringTheImportStopsTheCutOver() throws Exception {
    source.sql("massif", "CREATE ROLE team; CREATE ROLE joiner IN ROLE team");
    source.sql("massif", "CREATE DATABASE moving");
    source.sql("moving", "DROP SCHEMA public");
    try {
      run("moving").succeeded();
      source.sql("massif", "GRANT team TO joiner WITH SET FALSE");
      assertThat(run("moving", "--cut-over").failed(1)).contains("cannot go on", "SET FALSE");
      assertThat(source.isOpen("moving")).isTrue();

      source.sql("massif", "GRANT team TO joiner WITH SET TRUE, INHERIT FALSE");
      run("moving", "--cut-over").succeeded();
      assertThat(
              target(
                  "moving",
                  "SELECT pg_has_role('joiner', 'team', 'MEMBER'), pg_has_role('joiner', 'team',"
                      + " 'USAGE'), to_regnamespace('public')"))
          .isEqualTo("t|f|null");
    } finally {
      source.sql("massif", "DROP ROLE team, joiner");
    }
  }
}
