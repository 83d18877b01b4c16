package io.massifdb.benchmarks.tpcc;

import java.sql.ResultSet;
import java.sql.SQLException;

/// Clause 2.8: how many items of a district's last 20 orders are short.
record StockLevel(int warehouse, int district, int threshold) implements Transaction {
  @Override
  public Kind kind() {
    return Kind.STOCK_LEVEL;
  }

  @Override
  public boolean run(Session session) throws SQLException {
    int next;
    try (ResultSet row =
        session.row(
            "SELECT d_next_o_id FROM tpcc_district WHERE d_w_id = ? AND d_id = ?",
            warehouse,
            district)) {
      next = row.getInt(1);
    }
    session
        .row(
            "SELECT count(DISTINCT s_i_id) FROM tpcc_order_line JOIN tpcc_stock ON s_i_id = ol_i_id"
                + " WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id >= ? AND ol_o_id < ?"
                + " AND s_w_id = ? AND s_quantity < ?",
            warehouse,
            district,
            next - 20,
            next,
            warehouse,
            threshold)
        .close();
    return true;
  }
}
