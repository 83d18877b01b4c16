package io.massifdb.sqlengine.execution.nested;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;

/// Adds a LIMIT to a query of which only the first rows are read, as by `SELECT INTO`. Operators
/// work on batches, so they would otherwise lock further rows or call volatile functions for them.
final class FirstRows {
  private FirstRows() {}

  /// Returns the statement with a LIMIT if further rows could have side effects, and otherwise
  /// unchanged.
  static ParsedStatement only(int rows, ParsedStatement parsed) {
    if (!(parsed.statement() instanceof Statement.Query statement)
        || statement.node().limit() != null
        || !(statement.node().body() instanceof QueryBody.Select select)
        || select.from().isEmpty()
        || !Trees.any(statement.node(), FirstRows::mayHaveEffect)) {
      return parsed;
    }
    QueryExpr query = statement.node();
    QueryExpr limited =
        new QueryExpr(
            query.with(),
            select,
            query.order(),
            query.offset(),
            Expr.Literal.integer(rows, 0),
            false,
            query.locks());
    // The text is the plan cache key, so it must differ from the original.
    String head = "first " + rows + " of ";
    return new ParsedStatement(
        new Statement.Query(limited),
        head + parsed.sql(),
        parsed.offset() - head.length(),
        parsed.parameterCount(),
        parsed.notices(),
        null,
        parsed.ignored());
  }

  private static boolean mayHaveEffect(Node node) {
    return switch (node) {
      case QueryExpr query -> !query.locks().isEmpty();
      case Expr.Call call ->
          FunctionLibrary.isVolatile(call.simpleName())
              || (!call.has(Expr.Call.Flag.BUILT_IN)
                  && !call.has(Expr.Call.Flag.STAR)
                  && Each.all(
                      FunctionLibrary.functions(call.simpleName()), Function::isNewerThan15));
      default -> false;
    };
  }
}
