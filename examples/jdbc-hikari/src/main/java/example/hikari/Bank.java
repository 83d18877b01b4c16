package example.hikari;

import io.massifdb.jdbc.TransactionRunner;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/// Two accounts, and transfers between them.
public final class Bank {
  private final DataSource pool;

  public Bank(DataSource pool) {
    this.pool = pool;
  }

  public void createAccounts() throws SQLException {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE SCHEMA IF NOT EXISTS bank");
      statement.execute(
          "CREATE TABLE IF NOT EXISTS bank.balances"
              + " (id int PRIMARY KEY, amount bigint NOT NULL CHECK (amount >= 0))");
      statement.execute(
          "INSERT INTO bank.balances VALUES (1, 1000), (2, 1000) ON CONFLICT DO NOTHING");
    }
  }

  /// The runner repeats the work after a conflict, or when its node dies before the commit.
  public void transfer(int from, int to, long amount) throws SQLException {
    TransactionRunner.execute(
        pool,
        connection -> {
          add(connection, from, -amount);
          add(connection, to, amount);
        });
  }

  static void add(Connection connection, int account, long amount) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement("UPDATE bank.balances SET amount = amount + ? WHERE id = ?")) {
      update.setLong(1, amount);
      update.setInt(2, account);
      if (update.executeUpdate() == 0) {
        throw new SQLException("no account " + account);
      }
    }
  }

  public long balance(int account) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement query =
            connection.prepareStatement("SELECT amount FROM bank.balances WHERE id = ?")) {
      query.setInt(1, account);
      try (ResultSet row = query.executeQuery()) {
        if (!row.next()) {
          throw new SQLException("no account " + account);
        }
        return row.getLong(1);
      }
    }
  }
}
