package io.massifdb.junit;

import static io.massifdb.junit.Sql.failure;
import static io.massifdb.junit.Sql.run;
import static io.massifdb.junit.Sql.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.embedded.EmbeddedDatabase;
import io.massifdb.jdbc.MassifDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@MassifTest(init = "classpath:bank.sql")
class FaultsTest {
  private static final String DEPOSIT = "UPDATE accounts SET balance = balance + 1 WHERE id = 1";
  private static final String BALANCE = "SELECT balance FROM accounts WHERE id = 1";

  @BeforeEach
  void theFaultsOfTheTestBeforeAreHealed(EmbeddedDatabase db) throws SQLException {
    for (int node = 1; node <= 3; node++) {
      try (Connection connection = db.connect(node)) {
        assertThat(db.nodeOf(connection)).isEqualTo(node);
        assertThat(value(connection, BALANCE)).isEqualTo("100");
      }
    }
  }

  @Test
  void askingForTheNodeDoesNotPreventAReplay(EmbeddedDatabase db) throws SQLException {
    MassifDataSource replaying = new MassifDataSource(db.url());
    replaying.setProperty("massif.replay", "true");
    try (Connection connection = replaying.getConnection()) {
      connection.setAutoCommit(false);
      run(connection, DEPOSIT);
      int first = db.nodeOf(connection);
      db.kill(first);
      run(connection, DEPOSIT);
      connection.commit();
      assertThat(db.nodeOf(connection)).isNotEqualTo(first);
      assertThat(value(connection, BALANCE)).isEqualTo("102");
    }
  }

  @Test
  void aConnectionLeavesAKilledLeaseholderAndTheNodeCatchesUp(EmbeddedDatabase db)
      throws SQLException {
    db.moveLeases("accounts", 2);
    assertThat(db.leaseholder("accounts")).isEqualTo(2);
    try (Connection connection = db.connect(2)) {
      run(connection, DEPOSIT);
      db.kill(2);
      assertThat(value(connection, BALANCE)).isEqualTo("101");
      assertThat(db.nodeOf(connection)).isNotEqualTo(2);
      run(connection, DEPOSIT);
    }
    assertThat(db.leaseholder("accounts")).isNotEqualTo(2);
    db.restart(2);
    db.moveLeases("public.accounts", 2);
    try (Connection connection = db.connect(2)) {
      assertThat(db.nodeOf(connection)).isEqualTo(2);
      assertThat(value(connection, BALANCE)).isEqualTo("102");
    }
  }

  @Test
  void aPausedNodeAnswersOnlyWhenItIsResumed(EmbeddedDatabase db) throws Exception {
    db.moveLeases("accounts", 3);
    try (Connection frozen = db.connect(3)) {
      db.pause(3);
      FutureTask<String> read = new FutureTask<>(() -> value(frozen, BALANCE));
      Thread.ofVirtual().start(read);
      try (Connection other = db.connect(3)) {
        assertThat(db.nodeOf(other)).isNotEqualTo(3);
        assertThat(value(other, BALANCE)).isEqualTo("100");
        run(other, DEPOSIT);
      }
      assertThat(read).isNotDone();
      db.resume(3);
      assertThat(read.get()).isEqualTo("101");
    }
  }

  @Test
  void onlyTheLargerSideOfAPartitionServes(EmbeddedDatabase db) throws SQLException {
    db.moveLeases("accounts", 1);
    try (Connection alone = db.connect(1)) {
      run(alone, "SET statement_timeout = '200ms'");
      db.partition(1);
      try (Connection majority = db.connect()) {
        assertThat(db.nodeOf(majority)).isNotEqualTo(1);
        assertThat(value(majority, BALANCE)).isEqualTo("100");
        run(majority, DEPOSIT);
      }
      assertThat(failure(alone, BALANCE)).isEqualTo("57014");
      db.heal();
    }
    try (Connection joined = db.connect(1)) {
      assertThat(value(joined, BALANCE)).isEqualTo("101");
    }
  }

  @Test
  void forcedFailuresHitCommitsThatWrote(EmbeddedDatabase db, Connection connection)
      throws SQLException {
    db.failNextCommits(2);
    run(connection, DEPOSIT, "BEGIN", BALANCE, "COMMIT");
    assertThat(failure(connection, "BEGIN; " + DEPOSIT + "; COMMIT")).isEqualTo("40001");
    connection.setAutoCommit(false);
    run(connection, "INSERT INTO accounts VALUES (3, 7)");
    assertThatThrownBy(connection::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
    run(connection, DEPOSIT);
    connection.commit();
    assertThat(value(connection, "SELECT sum(balance) FROM accounts")).isEqualTo("102");
  }

  @Test
  void whatCannotBeDoneIsRefusedAndAllFaultsAreLeftToHeal(EmbeddedDatabase db) {
    assertThatThrownBy(() -> db.kill(0)).hasMessageContaining("numbered from 1 to 3");
    assertThatThrownBy(() -> db.partition(1, 2, 3)).hasMessageContaining("a node on each side");
    assertThatThrownBy(() -> db.moveLeases("missing", 1)).hasMessageContaining("does not exist");
    db.partition(2);
    db.kill(1);
    assertThatThrownBy(() -> db.pause(1)).hasMessageContaining("node 1 is killed");
    db.kill(2);
    db.pause(3);
    // Alone, it cannot load the catalog, and so takes no client.
    db.restart(1);
    assertThatThrownBy(db::connect)
        .hasStackTraceContaining(
            "every node of the embedded database is killed, paused or starting");
  }
}
