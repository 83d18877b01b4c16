package io.massifdb.benchmarks.tpcc;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// Clause 2.4. One order in a hundred ends with an item that does not exist and is rolled back.
record NewOrder(int warehouse, int district, int customer, List<Line> lines)
    implements Transaction {
  private static final List<String> READ_STOCK =
      IntStream.rangeClosed(1, Scale.DISTRICTS)
          .mapToObj(d ->
              String.format(
                  Locale.ROOT,
                  "SELECT s_quantity, s_dist_%02d, s_data FROM tpcc_stock WHERE s_w_id = ? AND"
                      + " s_i_id = ?",
                  d))
          .toList();

  record Line(int item, int supplier, int quantity) {}

  static NewOrder draw(Inputs inputs, int warehouse) {
    int count = inputs.between(5, 15);
    boolean fails = inputs.percent(1);
    List<Line> lines = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      int item = fails && i == count ? inputs.unusedItem() : inputs.item();
      lines.add(new Line(item, inputs.warehouse(warehouse, 1), inputs.between(1, 10)));
    }
    // All lock the stock in one order, so that none deadlock.
    lines.sort(Comparator.comparingInt(Line::item).thenComparingInt(Line::supplier));
    return new NewOrder(warehouse, inputs.district(), inputs.customer(), lines);
  }

  @Override
  public Kind kind() {
    return Kind.NEW_ORDER;
  }

  @Override
  public boolean run(Session session) throws SQLException {
    int order = open(session);
    List<Object[]> orderLines = new ArrayList<>();
    List<Object[]> stockUpdates = new ArrayList<>();
    // An order may name an item twice, and the updates come at the end.
    Map<List<Integer>, Integer> left = new HashMap<>();
    for (Line line : lines) {
      BigDecimal amount;
      try (ResultSet item =
          session.query(
              "SELECT i_price, i_name, i_data FROM tpcc_item WHERE i_id = ?", line.item)) {
        if (!item.next()) {
          return false;
        }
        amount = item.getBigDecimal(1).multiply(BigDecimal.valueOf(line.quantity));
      }
      try (ResultSet stock =
          session.row(session.locking(READ_STOCK.get(district - 1)), line.supplier, line.item)) {
        List<Integer> key = List.of(line.supplier, line.item);
        int quantity = left.getOrDefault(key, stock.getInt(1)) - line.quantity;
        quantity += quantity < 10 ? 91 : 0;
        left.put(key, quantity);
        int remote = line.supplier == warehouse ? 0 : 1;
        stockUpdates.add(new Object[] {quantity, line.quantity, remote, line.supplier, line.item});
        orderLines.add(
            new Object[] {
              warehouse,
              district,
              order,
              orderLines.size() + 1,
              line.item,
              line.supplier,
              line.quantity,
              amount,
              stock.getString(2)
            });
      }
    }
    session.batch(
        "UPDATE tpcc_stock SET s_quantity = ?, s_ytd = s_ytd + ?, s_order_cnt = s_order_cnt + 1,"
            + " s_remote_cnt = s_remote_cnt + ? WHERE s_w_id = ? AND s_i_id = ?",
        stockUpdates);
    session.batch(
        "INSERT INTO tpcc_order_line (ol_w_id, ol_d_id, ol_o_id, ol_number, ol_i_id,"
            + " ol_supply_w_id, ol_quantity, ol_amount, ol_dist_info)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        orderLines);
    return true;
  }

  /// Enters the order without its lines and returns its number.
  private int open(Session session) throws SQLException {
    session.row("SELECT w_tax FROM tpcc_warehouse WHERE w_id = ?", warehouse).close();
    session
        .row(
            "SELECT c_discount, c_last, c_credit FROM tpcc_customer"
                + " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?",
            warehouse,
            district,
            customer)
        .close();
    int order;
    try (ResultSet row =
        session.row(
            session.locking(
                "SELECT d_next_o_id, d_tax FROM tpcc_district WHERE d_w_id = ? AND d_id = ?"),
            warehouse,
            district)) {
      order = row.getInt(1);
    }
    session.change(
        "UPDATE tpcc_district SET d_next_o_id = ? WHERE d_w_id = ? AND d_id = ?",
        order + 1,
        warehouse,
        district);
    int allLocal = lines.stream().allMatch(line -> line.supplier == warehouse) ? 1 : 0;
    session.change(
        "INSERT INTO tpcc_orders (o_w_id, o_d_id, o_id, o_c_id, o_entry_d, o_ol_cnt, o_all_local)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        warehouse,
        district,
        order,
        customer,
        Timestamp.from(Instant.now()),
        lines.size(),
        allLocal);
    session.change("INSERT INTO tpcc_new_order VALUES (?, ?, ?)", warehouse, district, order);
    return order;
  }
}
