package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.ignored.IgnoredNotice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement, its own text, and what the lexer had to tell.
///
/// @param sql the text of this statement alone, without the semicolon
/// @param offset where the text begins in the whole string, in characters from 0; positions in
///   trees and errors count from the beginning of the whole string
/// @param parameterCount the highest `$n` in the statement
/// @param notices texts of notices for the client (SQLSTATE 42622)
/// @param asOf the time at which the transaction reads, if the statement says one
/// @param ignored the parts of the statement that have no effect
public record ParsedStatement(
    Statement statement,
    String sql,
    int offset,
    int parameterCount,
    List<String> notices,
    @Nullable AsOf asOf,
    List<IgnoredNotice> ignored) {
  public ParsedStatement {
    notices = List.copyOf(notices);
    ignored = List.copyOf(ignored);
  }

  /// Creates a statement without AS OF SYSTEM TIME.
  public ParsedStatement(
      Statement statement, String sql, int offset, int parameterCount, List<String> notices) {
    this(statement, sql, offset, parameterCount, notices, null, List.of());
  }

  /// Returns the statement that a cursor runs. A plain SELECT also outputs its rows' keys, for
  /// WHERE CURRENT OF.
  public ParsedStatement forCursor() {
    if (!(statement instanceof Statement.Query query && givesRowsOfTables(query.node()))) {
      return this;
    }
    String head = "DECLARE c CURSOR FOR ";
    return new ParsedStatement(
        new Utility.DeclareCursor("c", Scrolling.NEVER, false, false, query, sql),
        head + sql,
        offset - head.length(),
        parameterCount,
        notices,
        asOf,
        ignored);
  }

  private static boolean givesRowsOfTables(QueryExpr query) {
    return query.body() instanceof QueryBody.Select select
        && !select.from().isEmpty()
        && (query.with() == null
            || query.with().ctes().stream()
                .allMatch(it -> it.statement() instanceof Statement.Query));
  }
}
