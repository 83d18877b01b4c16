package io.massifdb.sqltests.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Releasing an advisory lock that the session does not hold gives PostgreSQL's warning.
class AdvisoryUnlockTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pg_advisory_unlock(1)                                     | ExclusiveLock
          pg_advisory_unlock(1, 2)                                  | ExclusiveLock
          pg_advisory_unlock_shared(1, 2)                           | ShareLock
          pg_advisory_lock(2), pg_advisory_unlock_shared(2)         | ShareLock
          pg_advisory_xact_lock(3), pg_advisory_unlock(3)           | ExclusiveLock
          pg_advisory_lock_shared(4), pg_advisory_unlock_shared(4)  |
          pg_advisory_unlock(NULL), pg_advisory_unlock_all()        |
          """)
  void warns(String calls, @Nullable String mode) throws SQLException {
    try (Connection connection = CLUSTER.connect(0);
        Statement statement = connection.createStatement()) {
      statement.execute("SELECT " + calls);
      SQLWarning warning = statement.getWarnings();
      assertThat(warning == null ? null : warning.getSQLState() + " " + warning.getMessage())
          .isEqualTo(mode == null ? null : "01000 you don't own a lock of type " + mode);
    }
  }
}
