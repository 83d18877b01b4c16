package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// The transaction of pgbench over JDBC, for where that program is not at hand.
public final class TellerLoad implements Load {
  private static final int BRANCHES = 10;
  private static final int TELLERS = 100;

  private final int accounts;
  private final boolean split;

  /// With `split`, each table of MassifDB gets a range of its own.
  public TellerLoad(int accounts, boolean split) {
    this.accounts = accounts;
    this.split = split;
  }

  @Override
  public String tables() {
    return split ? "measure_split" : "measure_teller";
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    Tables.create(
        endpoint,
        tables() + "_history",
        "tid int, bid int, aid int, delta int, mtime timestamp, filler char(22)",
        0,
        _ -> "");
    create(endpoint, "tellers", TELLERS);
    create(endpoint, "accounts", accounts);
    create(endpoint, "branches", BRANCHES);
    if (split) {
      try (Connection connection = endpoint.connect();
          Statement statement = connection.createStatement()) {
        split(statement, tables());
      }
    }
  }

  private void create(Endpoint endpoint, String table, int rows) throws SQLException {
    Tables.create(
        endpoint,
        tables() + "_" + table,
        "%1$sid int PRIMARY KEY, %1$sbalance int, filler char(84)".formatted(table.charAt(0)),
        rows,
        id -> "(" + id + ", 0, '')");
  }

  /// Puts a boundary before each table but the history, which was created first.
  public static void split(Statement statement, String prefix) throws SQLException {
    try (ResultSet version = statement.executeQuery("SELECT version()")) {
      if (!version.next() || !version.getString(1).contains("MassifDB")) {
        return;
      }
    }
    for (String table : List.of("tellers", "accounts", "branches")) {
      statement.execute("ALTER TABLE %s_%s SPLIT AT VALUES (0)".formatted(prefix, table));
    }
  }

  @Override
  public void verify(Connection connection) throws SQLException {
    verify(connection, tables());
  }

  /// Fails unless the four tables with that prefix have the same sum.
  public static void verify(Connection connection, String prefix) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet sums =
            statement.executeQuery(
"""
SELECT count(DISTINCT total) FROM (
  SELECT sum(abalance) AS total FROM %1$s_accounts
  UNION ALL SELECT sum(tbalance) FROM %1$s_tellers
  UNION ALL SELECT sum(bbalance) FROM %1$s_branches
  UNION ALL SELECT coalesce(sum(delta), 0) FROM %1$s_history) sums
"""
                    .formatted(prefix))) {
      Tables.require(
          sums.next() && sums.getInt(1) == 1,
          "the sums of accounts, tellers, branches and history differ");
    }
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    return () -> {
      ThreadLocalRandom random = ThreadLocalRandom.current();
      int account = random.nextInt(accounts);
      int teller = random.nextInt(TELLERS);
      int branch = random.nextInt(BRANCHES);
      int delta = random.nextInt(-5_000, 5_000);
      run(
          connection,
          "UPDATE %s_accounts SET abalance = abalance + ? WHERE aid = ?",
          delta,
          account);
      run(connection, "SELECT abalance FROM %s_accounts WHERE aid = ?", account);
      run(connection, "UPDATE %s_tellers SET tbalance = tbalance + ? WHERE tid = ?", delta, teller);
      run(
          connection,
          "UPDATE %s_branches SET bbalance = bbalance + ? WHERE bid = ?",
          delta,
          branch);
      run(
          connection,
          "INSERT INTO %s_history VALUES (?, ?, ?, ?, CURRENT_TIMESTAMP)",
          teller,
          branch,
          account,
          delta);
      connection.commit();
      return 1;
    };
  }

  /// The driver keeps the statement prepared by its text.
  private void run(Connection connection, String sql, int... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.replace("%s", tables()))) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setInt(i + 1, parameters[i]);
      }
      statement.execute();
    }
  }
}
