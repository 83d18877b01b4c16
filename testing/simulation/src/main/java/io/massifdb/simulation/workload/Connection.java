package io.massifdb.simulation.workload;

import io.massifdb.expression.SqlException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client's connection to some node.
public interface Connection extends AutoCloseable {
  /// The result of a statement: its tag and its rows as text.
  record Answer(String tag, List<List<@Nullable String>> rows) {}

  /// A statement with its parameters.
  record Call(String sql, List<Object> parameters) {
    public static Call of(String sql, Object... parameters) {
      return new Call(sql, List.of(parameters));
    }
  }

  /// Runs one statement, as a simple query or, with parameters, through the extended protocol.
  ///
  /// @throws SqlException the server's error, or `08006` when the connection broke
  Answer query(String sql, Object... parameters);

  /// Sends the statements in one go, with one Sync behind them, and gives the answer to each.
  ///
  /// @throws SqlException as [#query]
  List<Answer> pipeline(List<Call> calls);

  /// Runs a COPY FROM STDIN and sends each line in a message of its own.
  ///
  /// @throws SqlException as [#query]
  Answer copy(String sql, List<String> lines);

  boolean isBroken();

  @Override
  void close();
}
