package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What must also hold from PostgreSQL 16 on, whose memberships have options and grantors.
abstract class ImportFromNewerVersion extends ImportFromVersion {
  private static final String ROLES = "vault, open, no_set, mixed, hired, hr, known, upkeep";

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
        CREATE POLICY bound ON gold AS RESTRICTIVE TO pg_create_subscription USING (false)\
        """);
    try {
      String report = String.join("\n", blockers(run("bank")));
      assertThat(report)
          .contains("\"pg_create_subscription\", a predefined role", "SET ON PARAMETER")
          .doesNotContain("vault", "hired", "MAINTAIN", "CREATEROLE");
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
        .doesNotContain("hr: CREATE ROLE attempt: allowed -> denied")
        .allMatch(it -> it.endsWith("-> " + RoleAbilities.DENIED));
  }

  @Test
  void aMembershipThatChangesDuringTheImportArrivesWithItsOptions() throws Exception {
    source.sql("massif", "CREATE ROLE team; CREATE ROLE joiner IN ROLE team");
    source.sql("massif", "CREATE DATABASE moving");
    source.sql("moving", "DROP SCHEMA public");
    try {
      run("moving").succeeded();
      source.sql("massif", "GRANT pg_create_subscription TO joiner");
      assertThat(run("moving", "--cut-over").failed(1))
          .contains("cannot go on", "pg_create_subscription");
      assertThat(source.isOpen("moving")).isTrue();

      source.sql(
          "massif",
          "REVOKE pg_create_subscription FROM joiner;"
              + " GRANT team TO joiner WITH SET FALSE, INHERIT FALSE");
      run("moving", "--cut-over").succeeded();
      assertThat(
              target(
                  "moving",
                  """
                  SELECT pg_has_role('joiner', 'team', 'MEMBER'), pg_has_role('joiner', 'team', 'USAGE'),
                    pg_has_role('joiner', 'team', 'SET'), to_regnamespace('public')\
                  """))
          .isEqualTo("t|f|f|null");
    } finally {
      source.sql("massif", "DROP ROLE team, joiner");
    }
  }

  @Test
  void aTargetAt18GetsCreateRoleAndTheGrantors() throws Exception {
    source.sql("massif", "CREATE DATABASE office");
    source.sql(
        "office",
        """
        CREATE ROLE boss CREATEROLE CREATEDB; CREATE ROLE apart; CREATE ROLE passing;
        CREATE TABLE files (id int PRIMARY KEY); GRANT ALL ON files TO apart;
        SET ROLE boss; SET createrole_self_grant = 'set';
        CREATE ROLE staff; CREATE ROLE aide ADMIN apart; GRANT staff TO aide, passing WITH ADMIN TRUE;
        SET ROLE aide; GRANT staff TO apart WITH INHERIT FALSE;
        SET ROLE passing; GRANT staff TO apart WITH SET FALSE\
        """);
    String grants =
        """
        SELECT roleid::regrole::text, member::regrole::text, nullif(grantor, 10)::regrole::text,
          admin_option, inherit_option, set_option
        FROM pg_auth_members WHERE roleid::regrole::text IN ('staff', 'aide') ORDER BY 1, 2, 3\
        """;
    try {
      atVersion18(() -> {
        run("office").succeeded();
        source.sql(
            "office",
            """
            GRANT staff TO aide WITH INHERIT FALSE GRANTED BY boss;
            DROP OWNED BY passing; DROP ROLE passing\
            """);
        run("office", "--cut-over").succeeded();
        source.sql("massif", "ALTER DATABASE office ALLOW_CONNECTIONS true");
        assertThat(target("office", grants)).isEqualTo(source.sql("office", grants));
        RoleAbilities abilities = new RoleAbilities(source, "office");
        Map<String, String> before = abilities.at(source.port());
        assertThat(before)
            .containsEntry("boss: ALTER ROLE staff CONNECTION LIMIT 5", "allowed")
            .containsEntry("boss: ALTER ROLE apart CONNECTION LIMIT 5", RoleAbilities.DENIED);
        assertThat(RoleAbilities.differences(before, abilities.at(cluster.sqlPort(0)))).isEmpty();
      });
    } finally {
      source.sql("massif", "DROP DATABASE office WITH (FORCE)");
      source.sql("massif", "DROP ROLE IF EXISTS staff, aide, boss, apart, passing");
    }
  }
}
