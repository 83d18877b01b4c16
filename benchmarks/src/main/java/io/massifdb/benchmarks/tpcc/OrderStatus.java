package io.massifdb.benchmarks.tpcc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/// Clause 2.6: a customer's last order with its lines.
record OrderStatus(Customer customer) implements Transaction {
  @Override
  public Kind kind() {
    return Kind.ORDER_STATUS;
  }

  @Override
  public boolean run(Session session) throws SQLException {
    int w = customer.warehouse();
    int d = customer.district();
    int number = customer.find(session);
    session
        .row(
            "SELECT c_balance, c_first, c_middle, c_last FROM tpcc_customer"
                + " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?",
            w,
            d,
            number)
        .close();
    int order;
    int missing;
    try (ResultSet row =
        session.row(
            "SELECT o_id, o_ol_cnt, o_entry_d, o_carrier_id FROM tpcc_orders"
                + " WHERE o_w_id = ? AND o_d_id = ? AND o_c_id = ?"
                + " ORDER BY o_id DESC FETCH FIRST 1 ROWS ONLY",
            w,
            d,
            number)) {
      order = row.getInt(1);
      missing = row.getInt(2);
    }
    try (ResultSet lines =
        session.query(
            "SELECT ol_i_id, ol_supply_w_id, ol_quantity, ol_amount, ol_delivery_d"
                + " FROM tpcc_order_line WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?",
            w,
            d,
            order)) {
      while (lines.next()) {
        missing--;
      }
    }
    if (missing != 0) {
      throw new SQLException("order " + List.of(w, d, order) + " has not as many lines as it says");
    }
    return true;
  }
}
