package io.massifdb.jdbc.internal.session;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The functions that a query calls by name. A user's volatile function may write, and only the
/// catalog tells which those are, so the driver asks before it runs a query a second time.
public final class CalledFunctions {
  /// Words that can precede a parenthesis but need no catalog lookup.
  private static final Set<String> SYNTAX_AND_AGGREGATES =
      Set.of(
          "all",
          "and",
          "any",
          "as",
          "avg",
          "cast",
          "coalesce",
          "count",
          "exists",
          "from",
          "in",
          "join",
          "max",
          "min",
          "not",
          "on",
          "or",
          "over",
          "select",
          "sum",
          "using",
          "values",
          "where");

  private static final String ANY_VOLATILE =
      """
      SELECT 1 FROM pg_catalog.pg_proc
      WHERE lower(proname) = ANY (?) AND provolatile = 'v'
        AND pronamespace <> 'pg_catalog'::regnamespace
      """;

  private final Set<String> names = new TreeSet<>();

  public CalledFunctions(String sql) {
    for (List<String> tokens : SqlTokens.statements(sql)) {
      for (int i = 1; i < tokens.size(); i++) {
        String before = tokens.get(i - 1);
        if (tokens.get(i).equals("(") && before.chars().anyMatch(Character::isLetter)) {
          names.add(before);
        }
      }
    }
    names.removeAll(SYNTAX_AND_AGGREGATES);
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }

  public boolean mayWrite(Connection connection) throws SQLException {
    try (PreparedStatement question = connection.prepareStatement(ANY_VOLATILE)) {
      question.setArray(1, connection.createArrayOf("text", names.toArray()));
      try (ResultSet answer = question.executeQuery()) {
        return answer.next();
      }
    }
  }
}
