package io.massifdb.benchmarks.tpcc;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;

/// Clause 2.5. In 15 % of the cases the customer is of another warehouse.
record Payment(int warehouse, int district, Customer customer, BigDecimal amount)
    implements Transaction {
  private static final String THE_CUSTOMER = " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?";
  private static final String PAY =
      "UPDATE tpcc_customer SET c_balance = c_balance - ?, c_ytd_payment = c_ytd_payment + ?,"
          + " c_payment_cnt = c_payment_cnt + 1";
  private static final int DATA_LENGTH_MAX = 500;

  static Payment draw(Inputs inputs, int warehouse) {
    int district = inputs.district();
    int customersWarehouse = inputs.warehouse(warehouse, 15);
    Customer customer =
        Customer.draw(
            inputs,
            customersWarehouse,
            customersWarehouse == warehouse ? district : inputs.district());
    return new Payment(warehouse, district, customer, inputs.decimal(100, 500_000, 2));
  }

  @Override
  public Kind kind() {
    return Kind.PAYMENT;
  }

  @Override
  public boolean run(Session session) throws SQLException {
    int number = customer.find(session);
    String places = bookAtWarehouse(session) + "    " + bookAtDistrict(session);
    int payments = bookAtCustomer(session, number);
    session.change(
        "INSERT INTO tpcc_history VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        customer.warehouse(),
        customer.district(),
        number,
        payments,
        warehouse,
        district,
        Timestamp.from(Instant.now()),
        amount,
        places);
    return true;
  }

  private String bookAtWarehouse(Session session) throws SQLException {
    session.change("UPDATE tpcc_warehouse SET w_ytd = w_ytd + ? WHERE w_id = ?", amount, warehouse);
    try (ResultSet row =
        session.row(
            "SELECT w_name, w_street_1, w_street_2, w_city, w_state, w_zip FROM tpcc_warehouse"
                + " WHERE w_id = ?",
            warehouse)) {
      return row.getString(1);
    }
  }

  private String bookAtDistrict(Session session) throws SQLException {
    session.change(
        "UPDATE tpcc_district SET d_ytd = d_ytd + ? WHERE d_w_id = ? AND d_id = ?",
        amount,
        warehouse,
        district);
    try (ResultSet row =
        session.row(
            "SELECT d_name, d_street_1, d_street_2, d_city, d_state, d_zip FROM tpcc_district"
                + " WHERE d_w_id = ? AND d_id = ?",
            warehouse,
            district)) {
      return row.getString(1);
    }
  }

  /// Returns the customer's number of payments, this one included.
  private int bookAtCustomer(Session session, int number) throws SQLException {
    int w = customer.warehouse();
    int d = customer.district();
    int payments;
    boolean badCredit;
    try (ResultSet row =
        session.row(
            session.locking(
                "SELECT c_payment_cnt, c_credit, c_first, c_middle, c_last, c_street_1, c_street_2,"
                    + " c_city, c_state, c_zip, c_phone, c_since, c_credit_lim, c_discount,"
                    + " c_balance FROM tpcc_customer"
                    + THE_CUSTOMER),
            w,
            d,
            number)) {
      payments = row.getInt(1) + 1;
      badCredit = row.getString(2).equals("BC");
    }
    if (!badCredit) {
      session.change(PAY + THE_CUSTOMER, amount, amount, w, d, number);
      return payments;
    }
    String data;
    try (ResultSet row =
        session.row("SELECT c_data FROM tpcc_customer" + THE_CUSTOMER, w, d, number)) {
      data =
          "%s %s %s %s %s %s|%s"
              .formatted(number, d, w, district, warehouse, amount, row.getString(1));
    }
    data = data.substring(0, Math.min(data.length(), DATA_LENGTH_MAX));
    session.change(PAY + ", c_data = ?" + THE_CUSTOMER, amount, amount, data, w, d, number);
    return payments;
  }
}
