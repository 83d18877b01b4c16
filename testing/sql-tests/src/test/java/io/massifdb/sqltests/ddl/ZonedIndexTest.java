package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// An index may not convert a constant by the session's time zone, also where the cluster reports
/// 15.
@Tag("slow")
class ZonedIndexTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @Test
  void onlyAConstantWithAZoneIsAccepted() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(session, "CREATE TABLE sale (at timestamptz, n int)");
      String index = "CREATE UNIQUE INDEX ON sale (n) WHERE at > %s '2020-01-01'";
      assertThatThrownBy(() -> run(session, index.formatted("DATE")))
          .hasFieldOrPropertyWithValue("SQLState", "42P17");

      String insert = "INSERT INTO sale VALUES ('2019-12-31 20:00+00', 1)";
      run(session, "SET TimeZone = 'Asia/Tokyo'", index.formatted("timestamptz"), insert);
      run(session, "SET TimeZone = 'America/New_York'");
      assertThatThrownBy(() -> run(session, insert))
          .hasFieldOrPropertyWithValue("SQLState", "23505");
      assertThat(rows(session, "SELECT count(*) FROM sale")).containsExactly("1");
    }
  }
}
