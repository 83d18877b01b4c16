package example.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.embedded.EmbeddedDatabase;
import java.sql.SQLException;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest
class BankTest {
  @Autowired private Bank bank;
  private EmbeddedDatabase db;
  private UUID ann;
  private UUID bob;

  @BeforeEach
  void open(@Value("${spring.datasource.url}") String url) throws SQLException {
    db = EmbeddedDatabase.open(url); // joins the cluster that the pool has started
    ann = bank.open("Ann", 100);
    bob = bank.open("Bob", 100);
  }

  @AfterEach
  void heal() {
    db.heal();
    db.close();
  }

  @Test
  void flywayHasMigrated(@Autowired Flyway flyway) {
    assertThat(flyway.info().applied()).hasSize(2);
  }

  @Test
  void theDriverReplaysATransferThatLosesItsNode(
      @Autowired TransactionTemplate transaction, @Autowired JdbcTemplate jdbc) {
    transaction.executeWithoutResult(status -> {
      jdbc.update("UPDATE account SET balance = balance - 10 WHERE id = ?", ann);
      db.kill(jdbc.execute((ConnectionCallback<Integer>) db::nodeOf));
      jdbc.update("UPDATE account SET balance = balance + 10 WHERE id = ?", bob);
    });
    assertThat(bank.balance(ann)).isEqualTo(90);
    assertThat(bank.balance(bob)).isEqualTo(110);
  }

  @Test
  void theRollbackDoesNotHideAnUnsupportedFeature(
      @Autowired TransactionTemplate transaction, @Autowired JdbcTemplate jdbc) {
    String sql = "CREATE RULE r AS ON DELETE TO t DO NOTHING";
    assertThatThrownBy(() -> transaction.executeWithoutResult(status -> jdbc.execute(sql)))
        .hasMessageContaining("CREATE RULE is not supported");
  }

  @Test
  void transfersGoOnWithoutOneNode() {
    db.kill(1);
    bank.transfer(ann, bob, 10);
    assertThat(bank.balance(ann)).isEqualTo(90);
    assertThat(bank.balance(bob)).isEqualTo(110);
  }
}
