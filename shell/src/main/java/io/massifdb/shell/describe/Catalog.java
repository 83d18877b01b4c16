package io.massifdb.shell.describe;

import io.massifdb.shell.output.ResultTable;
import java.sql.SQLException;

/// How a describing command asks the server and shows what it found.
public interface Catalog {
  ResultTable query(String sql) throws SQLException;

  void print(ResultTable table);
}
