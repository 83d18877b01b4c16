package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The server settings whose values are the node's or the cluster's. The recorded script
/// `server-settings` compares types, units and errors with PostgreSQL's.
class ServerSettingsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  @Test
  void eachNodeShowsItsOwn() throws SQLException {
    for (int node = 0; node < 2; node++) {
      try (Connection c = CLUSTER.connect(node)) {
        run(c, "DISCARD ALL");
        assertThat(rows(c, "SELECT setting, source FROM pg_settings WHERE name = 'port'"))
            .containsExactly(CLUSTER.running().sqlPort(node) + "|default");
        assertThat(rows(c, "SHOW listen_addresses")).containsExactly("127.0.0.1");
        assertThat(rows(c, "SHOW fsync")).containsExactly("on");
        assertThat(rows(c, "SELECT pg_size_bytes(current_setting('shared_buffers')) > 1e6"))
            .containsExactly("t");
      }
    }
  }

  @Test
  void aClusterSettingShowsAtOnce() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "SET CLUSTER SETTING replication.max_slots = 7");
      assertThat(rows(c, "SHOW max_replication_slots")).containsExactly("7");
    }
  }

  @Test
  void theLimitsAreThoseThatHold() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      String own =
          "SELECT length(query) <= pg_size_bytes(current_setting('track_activity_query_size')),"
              + " length(query) > 1000 FROM pg_stat_activity WHERE pid = pg_backend_pid()";
      assertThat(rows(c, own + " AND true".repeat(200))).containsExactly("t|t");
    }
  }

  @Test
  void aDatabaseInMemoryHasNoPortAndDoesNotSync() throws SQLException {
    try (Connection c = DriverManager.getConnection("jdbc:massif:embedded:mem:server-settings")) {
      assertThat(rows(c, "SELECT current_setting('port'), current_setting('fsync')"))
          .containsExactly("0|off");
    }
  }
}
