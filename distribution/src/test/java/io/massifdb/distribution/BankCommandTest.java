package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.benchmarks.Workload;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BankCommandTest {
  private static final String URL = "jdbc:massif:embedded:mem:bank-command";

  private static int bank(String options) {
    return Workload.run(("bank --accounts 10 --url " + URL + " " + options).split(" ", -1));
  }

  @Test
  void aCheckOfNothingFails() throws SQLException {
    try (Connection connection = DriverManager.getConnection(URL);
        Statement statement = connection.createStatement()) {
      assertThat(bank("--init --seconds 0")).isZero();
      assertThat(bank("--check")).isOne();
      assertThat(bank("--seconds 2")).isZero();
      assertThat(bank("--check")).isZero();

      // The transfers of the earlier run do not excuse a run in which all fail.
      statement.execute("ALTER TABLE bank_transfers ADD CHECK (amount < 0) NOT VALID");
      assertThat(bank("--seconds 1")).isOne();

      statement.execute("UPDATE bank_accounts SET balance = balance + 1 WHERE id = 0");
      assertThat(bank("--check")).isOne();
    }
  }

  @Test
  void loadingSurvivesALostConnection() throws SQLException {
    try (Connection holder = DriverManager.getConnection(URL);
        Statement holding = holder.createStatement();
        Connection killer = DriverManager.getConnection(URL);
        Statement killing = killer.createStatement()) {
      assertThat(bank("--init --seconds 0")).isZero();
      holder.setAutoCommit(false);
      // The driver itself repeats the first statement of a transaction, so the second must wait.
      holding.execute("LOCK bank_accounts");
      CompletableFuture<Integer> status =
          CompletableFuture.supplyAsync(
              () -> bank("--init --seconds 0"), task -> Thread.ofPlatform().start(task));
      for (boolean ended = false; !ended; ) {
        assertThat(status).isNotDone();
        try (ResultSet waiting =
            killing.executeQuery(
                "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted")) {
          ended = waiting.next();
        }
      }
      holder.rollback();
      assertThat(status.join()).isZero();
    }
  }
}
