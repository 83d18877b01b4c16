package io.massifdb.sqlfrontend.tree;

/// A part of a query's tree.
public sealed interface Node permits Expr, FromItem, QueryBody, QueryExpr {
  /// The position that errors about the node point to, such as the operator of `a + b`.
  int position();
}
