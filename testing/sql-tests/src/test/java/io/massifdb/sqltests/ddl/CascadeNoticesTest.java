package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/// CASCADE says what it took along, in PostgreSQL's words.
class CascadeNoticesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  /// The notice with its detail; null when there was none.
  private static @Nullable String told(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      if (!(statement.getWarnings() instanceof PSQLWarning warning)) {
        return null;
      }
      assertThat((Object) warning.getNextWarning()).isNull();
      ServerErrorMessage message = Objects.requireNonNull(warning.getServerErrorMessage());
      String detail = message.getDetail();
      return message.getMessage() + (detail == null ? "" : "\n" + detail);
    }
  }

  @Test
  void whatDependsIsNamed() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE SCHEMA away",
          "CREATE TYPE mood AS ENUM ('good')",
          "CREATE TABLE parent (id int PRIMARY KEY, name text UNIQUE, m mood)",
          "CREATE TABLE child (id serial PRIMARY KEY, parent int REFERENCES parent, name text"
              + " CONSTRAINT known REFERENCES parent (name))",
          "CREATE VIEW away.shown AS SELECT id FROM parent");
      assertThat(told(connection, "ALTER TABLE parent DROP CONSTRAINT parent_name_key CASCADE"))
          .isEqualTo("drop cascades to constraint known on table child");
      assertThat(told(connection, "DROP TYPE mood CASCADE"))
          .isEqualTo("drop cascades to column m of table parent");
      assertThat(told(connection, "DROP TABLE parent CASCADE"))
          .isEqualTo(
              """
              drop cascades to 2 other objects
              drop cascades to constraint child_parent_fkey on table child
              drop cascades to view away.shown\
              """);
      assertThat(told(connection, "DROP SEQUENCE child_id_seq CASCADE"))
          .isEqualTo("drop cascades to default value for column id of table child");
      run(connection, "CREATE TABLE away.\"T\" (id serial)");
      assertThat(told(connection, "DROP SCHEMA away CASCADE"))
          .isEqualTo("drop cascades to table away.\"T\"");
      assertThat(told(connection, "DROP TABLE child CASCADE")).isNull();
    }
  }
}
