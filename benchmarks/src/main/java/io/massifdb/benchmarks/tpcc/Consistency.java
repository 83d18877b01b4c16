package io.massifdb.benchmarks.tpcc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// The twelve conditions of clause 3.3.2. Each is one statement that finds the keys for which it
/// does not hold, so they can be checked while terminals work.
public final class Consistency {
  private static final String NEW_ORDERS =
      """
      (SELECT no_w_id, no_d_id, min(no_o_id) AS oldest, max(no_o_id) AS newest, count(*) AS waiting
       FROM tpcc_new_order GROUP BY no_w_id, no_d_id) n
      """;
  private static final String DISTRICTS_WITH_ORDERS =
      """
      SELECT d_w_id, d_id FROM tpcc_district
      LEFT JOIN (SELECT o_w_id, o_d_id, max(o_id) AS latest, count(*) AS entered,
          sum(o_ol_cnt) AS announced FROM tpcc_orders GROUP BY o_w_id, o_d_id) o
        ON o_w_id = d_w_id AND o_d_id = d_id
      """;
  private static final String AND_NEW_ORDERS =
      "LEFT JOIN " + NEW_ORDERS + "ON no_w_id = d_w_id AND no_d_id = d_id ";
  private static final String ORDERS_WITH_LINES =
      """
      SELECT o_w_id, o_d_id, o_id FROM tpcc_orders
      LEFT JOIN (SELECT ol_w_id, ol_d_id, ol_o_id, count(*) AS present, count(ol_delivery_d) AS sent
          FROM tpcc_order_line GROUP BY ol_w_id, ol_d_id, ol_o_id) l
        ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id
      """;
  private static final String CUSTOMERS_WITH_DELIVERIES =
      """
      SELECT c_w_id, c_d_id, c_id FROM tpcc_customer
      LEFT JOIN (SELECT o_w_id, o_d_id, o_c_id, sum(ol_amount) AS billed FROM tpcc_orders
          JOIN tpcc_order_line ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id
          WHERE ol_delivery_d IS NOT NULL GROUP BY o_w_id, o_d_id, o_c_id) l
        ON o_w_id = c_w_id AND o_d_id = c_d_id AND o_c_id = c_id
      """;

  private record Condition(String text, String violations) {}

  private Consistency() {}

  private static List<Condition> conditions(Scale scale) {
    return List.of(
        new Condition(
            "w_ytd = sum(d_ytd)",
            """
            SELECT w_id FROM tpcc_warehouse
            LEFT JOIN (SELECT d_w_id, sum(d_ytd) AS paid FROM tpcc_district GROUP BY d_w_id) d
              ON d_w_id = w_id
            WHERE w_ytd <> coalesce(paid, 0)
            """),
        new Condition(
            "d_next_o_id - 1 = max(o_id) = max(no_o_id)",
            DISTRICTS_WITH_ORDERS
                + AND_NEW_ORDERS
                + "WHERE d_next_o_id - 1 <> coalesce(latest, 0) OR d_next_o_id - 1 <> newest"),
        new Condition(
            "the new orders of a district have no gap",
            "SELECT no_w_id, no_d_id FROM " + NEW_ORDERS + "WHERE newest - oldest + 1 <> waiting"),
        new Condition(
            "sum(o_ol_cnt) = the order lines of a district",
            DISTRICTS_WITH_ORDERS
                + """
                LEFT JOIN (SELECT ol_w_id, ol_d_id, count(*) AS present FROM tpcc_order_line
                    GROUP BY ol_w_id, ol_d_id) l ON ol_w_id = d_w_id AND ol_d_id = d_id
                WHERE coalesce(announced, 0) <> coalesce(present, 0)
                """),
        new Condition(
            "an order has no carrier exactly if it is a new order",
            """
            SELECT o_w_id, o_d_id, o_id FROM tpcc_orders
            LEFT JOIN tpcc_new_order ON no_w_id = o_w_id AND no_d_id = o_d_id AND no_o_id = o_id
            WHERE (o_carrier_id IS NULL AND no_o_id IS NULL)
              OR (o_carrier_id IS NOT NULL AND no_o_id IS NOT NULL)
            """),
        new Condition(
            "o_ol_cnt = the lines of an order",
            ORDERS_WITH_LINES + "WHERE o_ol_cnt <> coalesce(present, 0)"),
        new Condition(
            "a line has no delivery date exactly if its order has no carrier",
            ORDERS_WITH_LINES
                + "WHERE sent <> CASE WHEN o_carrier_id IS NULL THEN 0 ELSE present END"),
        new Condition(
            "w_ytd = sum(h_amount)",
            """
            SELECT w_id FROM tpcc_warehouse
            LEFT JOIN (SELECT h_w_id, sum(h_amount) AS paid FROM tpcc_history GROUP BY h_w_id) h
              ON h_w_id = w_id
            WHERE w_ytd <> coalesce(paid, 0)
            """),
        new Condition(
            "d_ytd = sum(h_amount)",
            """
            SELECT d_w_id, d_id FROM tpcc_district
            LEFT JOIN (SELECT h_w_id, h_d_id, sum(h_amount) AS paid FROM tpcc_history
                GROUP BY h_w_id, h_d_id) h ON h_w_id = d_w_id AND h_d_id = d_id
            WHERE d_ytd <> coalesce(paid, 0)
            """),
        new Condition(
            "c_balance = delivered sum(ol_amount) - sum(h_amount)",
            CUSTOMERS_WITH_DELIVERIES
                + """
                LEFT JOIN (SELECT h_c_w_id, h_c_d_id, h_c_id, sum(h_amount) AS paid
                    FROM tpcc_history GROUP BY h_c_w_id, h_c_d_id, h_c_id) h
                  ON h_c_w_id = c_w_id AND h_c_d_id = c_d_id AND h_c_id = c_id
                WHERE c_balance <> coalesce(billed, 0) - coalesce(paid, 0)
                """),
        // As specified, without the deliveries, it holds only until the first of them.
        new Condition(
            "orders - new orders = " + scale.delivered() + " + sum(c_delivery_cnt)",
            DISTRICTS_WITH_ORDERS
                + AND_NEW_ORDERS
                + """
                LEFT JOIN (SELECT c_w_id, c_d_id, sum(c_delivery_cnt) AS sent FROM tpcc_customer
                    GROUP BY c_w_id, c_d_id) c ON c_w_id = d_w_id AND c_d_id = d_id
                WHERE coalesce(entered, 0) - coalesce(waiting, 0) - coalesce(sent, 0) <>
                """
                + scale.delivered()),
        new Condition(
            "c_balance + c_ytd_payment = delivered sum(ol_amount)",
            CUSTOMERS_WITH_DELIVERIES + "WHERE c_balance + c_ytd_payment <> coalesce(billed, 0)"));
  }

  /// A line for each condition that does not hold.
  public static List<String> violations(Connection connection) throws SQLException {
    List<Condition> conditions = conditions(Scale.loaded(connection));
    List<String> violations = new ArrayList<>();
    for (int i = 0; i < conditions.size(); i++) {
      try (Statement statement = connection.createStatement();
          ResultSet keys = statement.executeQuery(conditions.get(i).violations())) {
        if (keys.next()) {
          violations.add(
              "condition %s does not hold (%s), for example at %s"
                  .formatted(i + 1, conditions.get(i).text(), describe(keys)));
        }
      }
    }
    return violations;
  }

  private static String describe(ResultSet key) throws SQLException {
    StringJoiner text = new StringJoiner(", ");
    for (int column = 1; column <= key.getMetaData().getColumnCount(); column++) {
      text.add(key.getMetaData().getColumnLabel(column) + " = " + key.getString(column));
    }
    return text.toString();
  }
}
