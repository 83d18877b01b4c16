package io.massifdb.expression;

/// The limits of size, nesting and count that SQL meets; `docs/sql/limits.md` lists them.
public final class Limits {
  /// The most nodes that expanding the CTEs and views of one statement may produce.
  public static final int COPIED_NODES = 200_000;

  /// Parentheses and brackets inside each other.
  public static final int PARENTHESES = 500;

  /// Expressions, queries and FROM clauses inside each other; a sub-query counts twice.
  public static final int NESTING = 1000;

  /// Levels of a statement's tree, to which `a + b + c` and a list of joins add one for each
  /// operator.
  public static final int DEPTH = 2000;

  /// Queries, CTEs and views that read one another.
  public static final int QUERY_DEPTH = 1000;

  /// The protocol counts the columns of a row in 16 bits.
  public static final int RESULT_COLUMNS = Short.MAX_VALUE;

  public static final int GROUPING_SETS = 65_536;

  /// GROUPING answers with one bit of an integer for each argument.
  public static final int GROUPING_ARGUMENTS = 31;

  private Limits() {}

  /// @param what the plural of what is nested, such as "Queries"
  public static SqlException tooDeep(String what, int limit) {
    return new SqlException(
        SqlState.STATEMENT_TOO_COMPLEX,
        "stack depth limit exceeded",
        what + " can be nested at most " + limit + " levels deep.",
        null);
  }

  /// @throws SqlException 54011
  public static void requireResultColumns(int count) {
    if (count > RESULT_COLUMNS) {
      throw new SqlException(
          SqlState.TOO_MANY_COLUMNS,
          "target lists can have at most " + RESULT_COLUMNS + " entries");
    }
  }

  public static SqlException tooManyCopies() {
    return new SqlException(
        SqlState.STATEMENT_TOO_COMPLEX,
        "statement is too complex",
        "Its CTEs and views expand to more than " + COPIED_NODES + " nodes.",
        null);
  }

  /// The same error where no limit can be named.
  public static SqlException tooDeep() {
    return new SqlException(SqlState.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded");
  }
}
