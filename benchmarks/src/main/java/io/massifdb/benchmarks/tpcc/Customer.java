package io.massifdb.benchmarks.tpcc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A customer as a user names one: by last name in 60 % of the cases, else by number.
record Customer(int warehouse, int district, int number, @Nullable String lastName) {
  static Customer draw(Inputs inputs, int warehouse, int district) {
    return inputs.percent(60)
        ? new Customer(warehouse, district, 0, inputs.lastName())
        : new Customer(warehouse, district, inputs.customer(), null);
  }

  /// The number; of several with the name, that of the middle one by first name.
  int find(Session session) throws SQLException {
    if (lastName == null) {
      return number;
    }
    List<Integer> found = new ArrayList<>();
    try (ResultSet rows =
        session.row(
            "SELECT c_id FROM tpcc_customer WHERE c_w_id = ? AND c_d_id = ? AND c_last = ?"
                + " ORDER BY c_first",
            warehouse,
            district,
            lastName)) {
      do {
        found.add(rows.getInt(1));
      } while (rows.next());
    }
    return found.get((found.size() - 1) / 2);
  }
}
