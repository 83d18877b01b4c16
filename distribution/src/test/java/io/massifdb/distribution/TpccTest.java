package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.benchmarks.Workload;
import io.massifdb.benchmarks.tpcc.Consistency;
import io.massifdb.benchmarks.tpcc.Kind;
import io.massifdb.benchmarks.tpcc.Scale;
import io.massifdb.benchmarks.tpcc.Session;
import io.massifdb.benchmarks.tpcc.Terminal;
import io.massifdb.benchmarks.tpcc.Transaction;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Tag("slow")
class TpccTest {
  private static final String URL = "jdbc:massif:embedded:mem:tpcc";

  @Test
  void transactionsKeepTheConditionsAndEachConditionFindsItsDamage() throws SQLException {
    try (Connection connection = DriverManager.getConnection(URL);
        Statement statement = connection.createStatement()) {
      assertThat(tpcc("--init --warehouses 2 --shrink 100 --connections 3 --seconds 1")).isZero();
      runOneDeck();
      joinsUseWholeKeys(connection);
      assertThat(Consistency.violations(connection)).isEmpty();

      statement.execute("UPDATE tpcc_warehouse SET w_ytd = w_ytd + 0.01 WHERE w_id = 2");
      assertThat(tpcc("--seconds 0")).isOne();
      assertThat(broken(connection)).containsExactly(1, 8);

      statement.execute(
          """
          UPDATE tpcc_district SET d_next_o_id = d_next_o_id + 1, d_ytd = 0 WHERE d_id = 1;
          INSERT INTO tpcc_new_order VALUES (1, 2, 1), (1, 2, 3);
          UPDATE tpcc_orders SET o_ol_cnt = 16 WHERE o_d_id = 3 AND o_id = 1;
          UPDATE tpcc_order_line SET ol_delivery_d = NULL WHERE ol_d_id = 4 AND ol_o_id = 1;
          UPDATE tpcc_customer SET c_balance = c_balance + 1 WHERE c_d_id = 5 AND c_id = 1
          """);
      assertThat(broken(connection)).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    }
  }

  private static void joinsUseWholeKeys(Connection connection) throws SQLException {
    String allLines =
        """
        EXPLAIN SELECT o_c_id, ol_amount FROM tpcc_orders
        JOIN tpcc_order_line ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id
        """;
    assertThat(column(connection, allLines)).noneMatch(line -> line.contains("Join Filter"));

    String stock =
        """
        SELECT s_data FROM tpcc_order_line JOIN tpcc_stock ON s_i_id = ol_i_id
        WHERE ol_w_id = 1 AND ol_d_id = 1 AND ol_o_id = 1 AND ol_number <= 5 AND %s = 2
        ORDER BY ol_number
        """;
    assertThat(column(connection, "EXPLAIN " + stock.formatted("s_w_id")))
        .anyMatch(line -> line.contains("Lookup Join using tpcc_stock_pkey"));
    assertThat(column(connection, stock.formatted("s_w_id")))
        .hasSize(5)
        .isEqualTo(column(connection, stock.formatted("abs(s_w_id)")));
  }

  private static List<String> column(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /// A second on a slow machine may not reach every kind.
  private static void runOneDeck() throws SQLException {
    List<Kind> kinds = new ArrayList<>();
    Terminal terminal = new Terminal(Scale.of(2, 100), 0);
    try (Session session = new Session(DriverManager.getConnection(URL))) {
      for (int card = 0; card < 23; card++) {
        Transaction transaction = terminal.next();
        kinds.add(transaction.kind());
        session.run(transaction);
      }
    }
    assertThat(Stream.of(Kind.values()).map(kind -> Collections.frequency(kinds, kind)))
        .containsExactly(10, 10, 1, 1, 1);
  }

  @Test
  void sizesThatMakeNoSenseAreRefused() {
    assertThat(tpcc("--init --shrink 101")).isEqualTo(2);
    assertThat(tpcc("--shrink 10")).isEqualTo(2);
    assertThat(tpcc("--init --warehouses 0")).isEqualTo(2);
  }

  private static int tpcc(String options) {
    return Workload.run(("tpcc --url " + URL + " " + options).split(" "));
  }

  private static List<Integer> broken(Connection connection) throws SQLException {
    return Consistency.violations(connection).stream()
        .map(line -> Integer.valueOf(line.split(" ", 3)[1]))
        .toList();
  }
}
