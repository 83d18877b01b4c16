package io.massifdb.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// The outcome of a transaction whose connection was lost during COMMIT. The server reports a token
/// as soon as a transaction block has written. Given that token, any other host can report the
/// outcome, and decides it if it was still open.
enum CommitOutcome {
  COMMITTED,
  ABORTED,
  UNKNOWN;

  /// A server that lacks these settings accepts the first and never sends the second.
  static final String REPORT = "massif.report_transaction_token";

  private static final String TOKEN = "massif.transaction_token";

  /// Returns the last token that the server reported, or null.
  static @Nullable String token(Cluster.Physical physical) {
    try {
      String token = physical.connection().getParameterStatus(TOKEN);
      return token == null || token.isEmpty() ? null : token;
    } catch (RuntimeException e) {
      return null; // PgJDBC refuses some calls on a closed connection.
    }
  }

  /// Asks for the outcome over a new connection, which may go to any host.
  static CommitOutcome ask(Cluster cluster, String token, SQLException loss) {
    try {
      try (Connection connection = cluster.connect().connection();
          PreparedStatement question =
              connection.prepareStatement("SELECT massif_transaction_status(?)")) {
        question.setString(1, token);
        try (ResultSet answer = question.executeQuery()) {
          return answer.next() ? of(answer.getString(1)) : UNKNOWN;
        }
      }
    } catch (SQLException e) {
      loss.addSuppressed(e);
      return UNKNOWN;
    }
  }

  private static CommitOutcome of(String answer) {
    return switch (answer) {
      case "committed" -> COMMITTED;
      case "aborted" -> ABORTED;
      default -> UNKNOWN;
    };
  }
}
