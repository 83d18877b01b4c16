package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Version 15 accepts an index that converts a constant by the session's time zone, which
/// PostgreSQL refuses.
@Tag("slow")
class ZonedIndexTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @Test
  void aReaderInAnotherZoneGetsItsOwnAnswer() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(
          session,
          "SET TimeZone = 'Asia/Tokyo'",
          "CREATE TABLE sale (at timestamptz, n int)",
          "CREATE INDEX ON sale (n) WHERE at > DATE '2020-01-01'",
          "INSERT INTO sale SELECT '2019-12-31 20:00+00', g FROM generate_series(1, 3000) g",
          "ANALYZE sale");
      String late = "SELECT n FROM sale WHERE at > DATE '2020-01-01' AND n = 3";
      assertThat(rows(session, late)).containsExactly("3");
      run(session, "SET TimeZone = 'America/New_York'");
      assertThat(rows(session, late)).isEmpty();
      run(session, "DELETE FROM sale WHERE n = 3", "SET TimeZone = 'Asia/Tokyo'");
      assertThat(rows(session, late)).isEmpty();
      run(session, "DROP TABLE sale");
    }
  }
}
