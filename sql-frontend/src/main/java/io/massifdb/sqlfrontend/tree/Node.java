package io.massifdb.sqlfrontend.tree;

/// A part of a query's tree.
public sealed interface Node permits Expr, FromItem, QueryBody, QueryExpr {
  /// Of the token that errors about the node point to: the operator of `a + b`, say.
  int position();
}
