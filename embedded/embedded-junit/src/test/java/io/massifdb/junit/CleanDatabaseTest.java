package io.massifdb.junit;

import static io.massifdb.junit.Sql.run;
import static io.massifdb.junit.Sql.value;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.embedded.EmbeddedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Each repetition finds nothing of the one before, and leaves as much as it can.
@Timeout(120)
@MassifTest(init = "classpath:bank.sql")
class CleanDatabaseTest {
  private static final HikariDataSource POOL = new HikariDataSource();
  private static final List<Connection> LEAKED = new ArrayList<>();

  @BeforeAll
  static void openPool(EmbeddedDatabase db) {
    POOL.setJdbcUrl(db.url());
    POOL.setMaximumPoolSize(1);
  }

  @AfterAll
  static void closeAll() throws SQLException {
    POOL.close();
    for (Connection connection : LEAKED) {
      connection.close();
    }
  }

  @RepeatedTest(3)
  void nothingIsLeftOfTheTestBefore(EmbeddedDatabase db, Connection connection)
      throws SQLException {
    for (int node = 1; node <= 3; node++) {
      try (Connection there = db.connect(node)) {
        assertThat(db.nodeOf(there)).isEqualTo(node);
        assertThat(value(there, "SELECT sum(balance) FROM public.accounts")).isEqualTo("100");
        assertThat(value(there, "SHOW statement_timeout")).isEqualTo("0");
      }
    }
    assertThat(value(connection, "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"))
        .isEqualTo("0");
    run(
        connection,
        "CREATE ROLE clerk LOGIN",
        "CREATE DATABASE other OWNER clerk",
        "CREATE SCHEMA extra",
        "CREATE TYPE mood AS ENUM ('calm')",
        "CREATE TABLE extra.log (id serial PRIMARY KEY, account int REFERENCES accounts)",
        "CREATE VIEW rich AS SELECT * FROM accounts WHERE balance > 50",
        "GRANT SELECT ON accounts TO clerk",
        "ALTER ROLE massif SET statement_timeout = '1h'",
        "SELECT lo_create(4711)");
    assertThat(value(connection, "INSERT INTO extra.log (account) VALUES (1) RETURNING id"))
        .isEqualTo("1");

    Connection leaked = db.connect();
    LEAKED.add(leaked);
    run(leaked, "CREATE TEMP TABLE scratch (a int)", "SELECT pg_advisory_lock(1)");
    leaked.setAutoCommit(false);
    run(leaked, "UPDATE accounts SET balance = 0 WHERE id = 1");
    db.failNextCommits(5);
  }

  @RepeatedTest(2)
  void aPoolOutlivesTheReset() throws SQLException {
    try (Connection pooled = POOL.getConnection()) {
      run(pooled, "INSERT INTO accounts VALUES (3, 1)");
      pooled.setAutoCommit(false);
      run(pooled, "INSERT INTO accounts VALUES (4, 1)");
      pooled.commit();
      assertThat(value(pooled, "SELECT sum(balance) FROM accounts")).isEqualTo("102");
    }
  }

  @Nested
  class Inner {
    @Test
    void hasTheClusterOfItsOuterClass(DataSource source) throws SQLException {
      try (Connection connection = source.getConnection()) {
        assertThat(value(connection, "SELECT count(*) FROM accounts")).isEqualTo("2");
        assertThat(value(connection, "SELECT count(*) FROM massif_internal.massif_nodes"))
            .isEqualTo("3");
      }
    }
  }
}
