package io.massifdb.benchmarks.tpcc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/// The size of a database.
///
/// @param customers in each district, which begins with as many orders
public record Scale(int warehouses, int items, int customers) {
  static final int DISTRICTS = 10;
  public static final int SHRINK_MAX = 100;

  /// The size of clause 4.3.3.1, with items, customers and orders divided by `shrink`.
  public static Scale of(int warehouses, int shrink) {
    return new Scale(warehouses, 100_000 / shrink, 3000 / shrink);
  }

  /// The size of the tables that are there.
  static Scale loaded(Connection connection) throws SQLException {
    return new Scale(
        count(connection, "tpcc_warehouse"),
        count(connection, "tpcc_item"),
        count(connection, "tpcc_customer WHERE c_w_id = 1 AND c_d_id = 1"));
  }

  private static int count(Connection connection, String rows) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery("SELECT count(*) FROM " + rows)) {
      if (!count.next() || count.getInt(1) == 0) {
        throw new SQLException("the tables are empty; load them with --init");
      }
      return count.getInt(1);
    }
  }

  /// Different last names in a district.
  int names() {
    return customers / 3;
  }

  /// Orders of a district that are delivered at the start.
  int delivered() {
    return customers * 7 / 10;
  }
}
