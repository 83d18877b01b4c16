package io.massifdb.jdbc;

import java.sql.SQLException;

/// One call on an object of PgJDBC.
interface Question<M, T> {
  T of(M target) throws SQLException;
}
