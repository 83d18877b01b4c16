package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Generated changes of roles, owners and privileges beside a running subscription.
@Tag("slow")
class SubscriptionRightsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final List<String> ROLES = List.of("ann", "bob");

  /// `@` stands for a role.
  private static final List<String> CHANGES =
      List.of(
          "ALTER ROLE @ SUPERUSER",
          "ALTER ROLE @ NOSUPERUSER",
          "ALTER ROLE @ SUPERUSER; ALTER SUBSCRIPTION rights OWNER TO @",
          "ALTER ROLE ann NOSUPERUSER; ALTER ROLE bob NOSUPERUSER",
          "ALTER ROLE @ REPLICATION CREATEROLE BYPASSRLS",
          "GRANT keeper TO @",
          "GRANT pg_monitor, pg_read_all_data, pg_write_all_data TO @",
          "ALTER DATABASE rights OWNER TO @",
          "ALTER TABLE t OWNER TO @",
          "ALTER TABLE t OWNER TO @; REVOKE ALL ON t FROM @",
          "ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");

  private static final List<String> FOR_SUPERUSERS =
      List.of(
          "CREATE SUBSCRIPTION other CONNECTION '' PUBLICATION p WITH (connect = false)",
          "ALTER SUBSCRIPTION rights DISABLE",
          "ALTER SUBSCRIPTION rights CONNECTION 'dbname=other'",
          "ALTER SUBSCRIPTION rights SET (disable_on_error)",
          "ALTER SUBSCRIPTION rights SKIP (lsn = NONE)",
          "ALTER SUBSCRIPTION rights RENAME TO mine",
          "ALTER SUBSCRIPTION rights OWNER TO massif",
          "SELECT subconninfo FROM pg_subscription");

  @Test
  void onlySuperusersControlItAndItWritesAsTheOwnerOfTheTable() throws Exception {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE rights", "CREATE ROLE ann LOGIN; CREATE ROLE bob LOGIN");
      run(admin, "CREATE ROLE keeper LOGIN SUPERUSER");
    }
    try (SubscriptionPair pair =
            new SubscriptionPair(
                "rights",
                "postgresql://massif@127.0.0.1:%d/massif".formatted(CLUSTER.running().sqlPort(0)),
                CLUSTER.connect(0),
                CLUSTER.connect(0, "massif", "rights"));
        Connection user = CLUSTER.connect(0, "massif", "rights")) {
      pair.both("CREATE TABLE t (id int PRIMARY KEY)");
      run(pair.target(), "ALTER TABLE t ADD writer text DEFAULT current_user");
      pair.subscribe("FOR TABLE t", "");
      pair.alter("OWNER TO keeper");
      Random random = new Random(Long.getLong("massif.fuzz.seed", 1));
      List<String> script = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      for (int step = 0; step < 14; step++) {
        script.add(pick(CHANGES, random).replace("@", pick(ROLES, random)));
        run(pair.target(), script.getLast());
        run(user, "SET ROLE " + pick(ROLES, random));
        boolean superuser = isSuperuser(user, "rolname = current_user");
        seen.add(superuser ? "allowed" : "denied");
        for (String sql : FOR_SUPERUSERS) {
          assertThat(trial(user, sql))
              .as("%s: %s", script, sql)
              .isEqualTo(superuser ? "ok" : "42501");
        }

        String written = "SELECT writer FROM t WHERE id = " + step;
        run(pair.source(), "INSERT INTO t VALUES (" + step + ")");
        if (!isSuperuser(pair.target(), "oid = (SELECT subowner FROM pg_subscription)")) {
          seen.add("stopped");
          String error = pair.awaitError("42501", "last_error");
          assertThat(rows(pair.target(), written)).as("%s", script).isEmpty();
          assertThat(rows(user, "SELECT last_error FROM pg_stat_subscription"))
              .containsExactly(superuser ? error : "<insufficient privilege>");
          pair.alter("OWNER TO keeper");
          pair.catchUp();
        } else {
          // The row arrives sooner than the slot's position, which is stored once a second.
          pair.await(pair.target(), written);
        }
        assertThat(rows(pair.target(), written))
            .as("%s", script)
            .isEqualTo(
                rows(pair.target(), "SELECT tableowner FROM pg_tables WHERE tablename = 't'"));
      }
      pair.catchUp();
      assertThat(seen).contains("allowed", "denied", "stopped");
    }
  }

  @Test
  void theOwnerOfAPartitionGetsNoRightsOfTheTablesOwner() throws Exception {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE whole", "CREATE DATABASE parted", "CREATE ROLE tenant");
    }
    try (SubscriptionPair pair =
        new SubscriptionPair(
            "parted",
            "postgresql://massif@127.0.0.1:%d/whole".formatted(CLUSTER.running().sqlPort(0)),
            CLUSTER.connect(0, "massif", "whole"),
            CLUSTER.connect(0, "massif", "parted"))) {
      run(pair.source(), "CREATE TABLE t (id int PRIMARY KEY)");
      run(
          pair.target(),
          """
          CREATE FUNCTION valid(int) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN $1 > 0; END';
          CREATE TABLE t (id int PRIMARY KEY CHECK (valid(id))) PARTITION BY LIST (id);
          CREATE TABLE part PARTITION OF t DEFAULT; ALTER TABLE part OWNER TO tenant\
          """);
      pair.subscribe("FOR TABLE t", "");
      run(pair.source(), "INSERT INTO t VALUES (1)");
      pair.assertSame("t");

      run(pair.target(), "ALTER TABLE part ADD CONSTRAINT c CHECK (lo_create(0) > 0) NOT VALID");
      run(pair.source(), "INSERT INTO t VALUES (2)");
      assertThat(pair.awaitError("42501", "last_error")).contains("another role's code");
      assertThat(rows(pair.target(), "SELECT oid FROM pg_largeobject_metadata")).isEmpty();
      run(pair.target(), "ALTER TABLE part DROP CONSTRAINT c");
      pair.assertSame("t");
    }
  }

  private static boolean isSuperuser(Connection connection, String role) throws SQLException {
    return !rows(connection, "SELECT 1 FROM pg_roles WHERE rolsuper AND " + role).isEmpty();
  }

  /// Returns `ok` or the SQLSTATE, and leaves no change.
  private static String trial(Connection user, String sql) throws SQLException {
    run(user, "BEGIN");
    try {
      run(user, sql);
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState();
    } finally {
      run(user, "ROLLBACK");
    }
  }

  private static String pick(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
