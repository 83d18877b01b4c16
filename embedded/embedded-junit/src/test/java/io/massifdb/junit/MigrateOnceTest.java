package io.massifdb.junit;

import static io.massifdb.junit.Sql.run;
import static io.massifdb.junit.Sql.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Timeout;

/// Each repetition gets a clone of what the migrations made, and spoils it.
@Timeout(120)
@MassifTest(migrations = "classpath:bank.sql", migrators = MigrateOnceTest.Clerks.class)
class MigrateOnceTest {
  private static final AtomicInteger RUNS = new AtomicInteger();

  static final class Clerks implements Migrator {
    @Override
    public void migrate(DataSource database) throws SQLException {
      RUNS.incrementAndGet();
      try (Connection connection = database.getConnection()) {
        run(
            connection,
            "CREATE ROLE clerk",
            "CREATE TABLE log (id serial PRIMARY KEY)",
            "INSERT INTO log DEFAULT VALUES",
            "GRANT SELECT ON accounts TO clerk");
      }
    }
  }

  @RepeatedTest(3)
  void eachTestGetsAClone(Connection connection) throws SQLException {
    assertThat(RUNS).hasValue(1);
    assertThat(value(connection, "SELECT sum(balance) FROM accounts")).isEqualTo("100");
    assertThat(value(connection, "INSERT INTO log DEFAULT VALUES RETURNING id")).isEqualTo("2");
    assertThat(value(connection, "SELECT has_table_privilege('clerk', 'accounts', 'SELECT')"))
        .isEqualTo("t");
    run(
        connection,
        "DROP TABLE accounts",
        "ALTER ROLE clerk RENAME TO teller",
        "CREATE ROLE other",
        "CREATE DATABASE other");
  }
}
