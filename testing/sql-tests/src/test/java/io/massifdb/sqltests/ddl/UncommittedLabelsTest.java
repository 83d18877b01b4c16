package io.massifdb.sqltests.ddl;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/// A new label in the messages that carry values, which recorded scripts do not send.
final class UncommittedLabelsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @Test
  void parametersAndCopyRefuseALabelUntilItIsCommitted() throws Exception {
    try (Connection c = CLUSTER.connect(0);
        Statement s = c.createStatement();
        PreparedStatement insert = c.prepareStatement("INSERT INTO t VALUES (?)")) {
      s.execute("CREATE TYPE mood AS ENUM ('calm'); CREATE TABLE t (m mood)");
      CopyManager copy = c.unwrap(PGConnection.class).getCopyAPI();
      insert.setObject(1, "glad", Types.OTHER);
      c.setAutoCommit(false);
      s.execute("ALTER TYPE mood ADD VALUE 'glad'");
      Savepoint added = c.setSavepoint();
      assertThatThrownBy(insert::execute).hasFieldOrPropertyWithValue("SQLState", "55P04");
      c.rollback(added);
      assertThatThrownBy(() -> copy.copyIn("COPY t FROM STDIN", new StringReader("glad\n")))
          .hasFieldOrPropertyWithValue("SQLState", "55P04");
      c.rollback(added);
      c.commit();
      insert.execute();
      copy.copyIn("COPY t FROM STDIN", new StringReader("glad\n"));
      c.commit();
    }
  }
}
