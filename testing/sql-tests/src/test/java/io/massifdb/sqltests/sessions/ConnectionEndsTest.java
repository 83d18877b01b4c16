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

/// `inet_client_addr()` and its kin.
class ConnectionEndsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final String ENDS =
      "SELECT inet_client_addr(), inet_client_port(), inet_server_addr(), inet_server_port()";

  @Test
  void eachSessionHasItsOwn() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "CREATE TABLE visits (port int DEFAULT inet_client_port())");
    }
    for (int node : new int[] {0, 0, 2}) {
      try (Connection c = CLUSTER.connect(node)) {
        String port =
            rows(c, "SELECT client_port FROM pg_stat_activity WHERE pid = pg_backend_pid()")
                .getFirst();
        assertThat(rows(c, ENDS))
            .containsExactly("127.0.0.1|" + port + "|127.0.0.1|" + CLUSTER.running().sqlPort(node));
        assertThat(rows(c, "INSERT INTO visits DEFAULT VALUES RETURNING port"))
            .containsExactly(port);
      }
    }
  }

  @Test
  void aClientInTheSameProcessHasNone() throws SQLException {
    try (Connection c = DriverManager.getConnection("jdbc:massif:embedded:mem:connection-ends")) {
      assertThat(rows(c, ENDS)).containsExactly("null|null|null|null");
    }
  }
}
