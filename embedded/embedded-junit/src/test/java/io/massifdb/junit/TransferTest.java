package io.massifdb.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.embedded.EmbeddedDatabase;
import io.massifdb.jdbc.TransactionRunner;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@MassifTest(nodes = 3, init = "classpath:bank.sql")
class TransferTest {
  @Test
  void survivesTheDeathOfItsNode(EmbeddedDatabase db, Connection reader) throws SQLException {
    AtomicInteger attempts = new AtomicInteger();
    TransactionRunner.execute(
        db.dataSource(),
        tx -> {
          tx.createStatement().execute("UPDATE accounts SET balance = balance - 30 WHERE id = 1");
          if (attempts.incrementAndGet() == 1) {
            db.kill(db.nodeOf(tx));
          }
          tx.createStatement().execute("UPDATE accounts SET balance = balance + 30 WHERE id = 2");
        });
    ResultSet rows =
        reader.createStatement().executeQuery("SELECT balance FROM accounts ORDER BY id");
    assertThat(rows.next() ? rows.getInt(1) : null).isEqualTo(70);
    assertThat(rows.next() ? rows.getInt(1) : null).isEqualTo(30);
    assertThat(attempts).hasValue(2);
  }
}
