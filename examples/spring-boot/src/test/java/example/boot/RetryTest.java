package example.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.embedded.EmbeddedDatabase;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/// The server repeats none of these failures, so only `@Retryable` can repeat a transfer.
@SpringBootTest(properties = "spring.datasource.url=" + RetryTest.URL)
class RetryTest {
  static final String URL = "jdbc:massif:embedded:mem:retry";

  @Autowired private Bank bank;
  @Autowired private JdbcTemplate jdbc;
  private UUID ann;
  private UUID bob;

  @BeforeEach
  void open() {
    jdbc.execute("DROP FUNCTION IF EXISTS fail_once CASCADE");
    ann = bank.open("Ann", 100);
    bob = bank.open("Bob", 100);
  }

  @Test
  void aConflictAtCommitIsRetried() throws SQLException {
    try (EmbeddedDatabase db = EmbeddedDatabase.open(URL)) {
      db.failNextCommits(2);
      bank.transfer(ann, bob, 10);
    }
    assertBalances(90, 110);
  }

  @ParameterizedTest
  @ValueSource(strings = {"40001", "40P01"})
  void aConflictOfAStatementIsRetried(String sqlState) {
    failNextUpdate(sqlState);
    bank.transfer(ann, bob, 10);
    assertBalances(90, 110);
  }

  @Test
  void anUnknownOutcomeIsNotRetried() {
    failNextUpdate("40003");
    assertThatThrownBy(() -> bank.transfer(ann, bob, 10)).isInstanceOf(DataAccessException.class);
    assertBalances(100, 100);
  }

  @Test
  void aPartOfTheCallersTransactionIsNotRetried(@Autowired TransactionTemplate caller)
      throws NoSuchMethodException {
    Method transfer = Bank.class.getMethod("transfer", UUID.class, UUID.class, long.class);
    SQLException conflict = new SQLException("conflict", "40001");
    caller.executeWithoutResult(
        status -> assertThat(new LostConflict().shouldRetry(transfer, conflict)).isFalse());
  }

  /// The trigger counts with a sequence, because a rollback does not undo `nextval`.
  private void failNextUpdate(String sqlState) {
    jdbc.execute("DROP SEQUENCE IF EXISTS updates");
    jdbc.execute("CREATE SEQUENCE updates");
    jdbc.execute(
        """
        CREATE FUNCTION fail_once() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
          IF nextval('updates') = 1 THEN RAISE SQLSTATE '%s'; END IF;
          RETURN NEW;
        END $$\
        """
            .formatted(sqlState));
    jdbc.execute(
        "CREATE TRIGGER fail BEFORE UPDATE ON account FOR EACH ROW EXECUTE FUNCTION fail_once()");
  }

  private void assertBalances(long ofAnn, long ofBob) {
    assertThat(bank.balance(ann)).isEqualTo(ofAnn);
    assertThat(bank.balance(bob)).isEqualTo(ofBob);
  }
}
