package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.expression.SqlException;
import org.jspecify.annotations.Nullable;

/// The SQLSTATE with which a statement ended. Its type tells the logger that it is not user data.
public record SqlStateCode(String code) {
  static SqlStateCode of(@Nullable Throwable failure) {
    return new SqlStateCode(
        switch (failure) {
          case null -> "00000";
          case SqlException error -> error.state().code();
          case OutOfMemoryError _ -> "53200";
          case StackOverflowError _ -> "54001";
          default -> "XX000";
        });
  }

  boolean isSyntaxError() {
    return code.equals("42601");
  }

  @Override
  public String toString() {
    return code;
  }
}
