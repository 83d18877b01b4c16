package example.hikari;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.embedded.EmbeddedDatabase;
import io.massifdb.jdbc.TransactionRunner;
import io.massifdb.junit.MassifTest;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@MassifTest
class BankTest {
  private HikariDataSource pool;
  private Bank bank;

  @BeforeEach
  void open(EmbeddedDatabase db) throws SQLException {
    pool = Main.pool(db.url());
    bank = new Bank(pool);
    bank.createAccounts();
  }

  @AfterEach
  void close() {
    pool.close();
  }

  @Test
  void aTransferIsRepeatedAfterConflicts(EmbeddedDatabase db) throws SQLException {
    db.failNextCommits(2);
    bank.transfer(1, 2, 10);
    assertEquals(990, bank.balance(1));
    assertEquals(1010, bank.balance(2));
  }

  @Test
  void aTransferSurvivesTheDeathOfItsNode(EmbeddedDatabase db) throws SQLException {
    AtomicInteger attempts = new AtomicInteger();
    TransactionRunner.execute(
        pool,
        connection -> {
          Bank.add(connection, 1, -10);
          if (attempts.incrementAndGet() == 1) {
            db.kill(db.nodeOf(connection));
          }
          Bank.add(connection, 2, 10);
        });
    assertEquals(990, bank.balance(1));
    assertEquals(1010, bank.balance(2));
  }
}
