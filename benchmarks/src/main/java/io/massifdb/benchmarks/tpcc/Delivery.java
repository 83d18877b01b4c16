package io.massifdb.benchmarks.tpcc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Clause 2.7: the oldest new order of each district, in one transaction. The terminal waits for
/// it, where the specification puts it in a queue.
record Delivery(int warehouse, int carrier) implements Transaction {
  private static final String THE_ORDER = " WHERE o_w_id = ? AND o_d_id = ? AND o_id = ?";
  private static final String ITS_LINES = " WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?";

  @Override
  public Kind kind() {
    return Kind.DELIVERY;
  }

  @Override
  public boolean run(Session session) throws SQLException {
    Timestamp now = Timestamp.from(Instant.now());
    List<Object[]> newOrders = new ArrayList<>();
    List<Object[]> orders = new ArrayList<>();
    List<Object[]> lines = new ArrayList<>();
    List<Object[]> customers = new ArrayList<>();
    for (int d = 1; d <= Scale.DISTRICTS; d++) {
      int order;
      try (ResultSet oldest =
          session.query(
              session.locking(
                  "SELECT no_o_id FROM tpcc_new_order WHERE no_w_id = ? AND no_d_id = ?"
                      + " ORDER BY no_o_id FETCH FIRST 1 ROWS ONLY"),
              warehouse,
              d)) {
        if (!oldest.next()) {
          continue;
        }
        order = oldest.getInt(1);
      }
      try (ResultSet customer =
              session.row("SELECT o_c_id FROM tpcc_orders" + THE_ORDER, warehouse, d, order);
          ResultSet total =
              session.row(
                  "SELECT sum(ol_amount) FROM tpcc_order_line" + ITS_LINES, warehouse, d, order)) {
        customers.add(new Object[] {total.getBigDecimal(1), warehouse, d, customer.getInt(1)});
      }
      newOrders.add(new Object[] {warehouse, d, order});
      orders.add(new Object[] {carrier, warehouse, d, order});
      lines.add(new Object[] {now, warehouse, d, order});
    }
    session.batch(
        "DELETE FROM tpcc_new_order WHERE no_w_id = ? AND no_d_id = ? AND no_o_id = ?", newOrders);
    session.batch("UPDATE tpcc_orders SET o_carrier_id = ?" + THE_ORDER, orders);
    session.batch("UPDATE tpcc_order_line SET ol_delivery_d = ?" + ITS_LINES, lines);
    session.batch(
        "UPDATE tpcc_customer SET c_balance = c_balance + ?, c_delivery_cnt = c_delivery_cnt + 1"
            + " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?",
        customers);
    return true;
  }
}
