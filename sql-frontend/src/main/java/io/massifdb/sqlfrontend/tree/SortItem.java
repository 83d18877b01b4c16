package io.massifdb.sqlfrontend.tree;

/// A key of ORDER BY.
public record SortItem(Expr key, boolean descending, boolean nullsFirst) {}
