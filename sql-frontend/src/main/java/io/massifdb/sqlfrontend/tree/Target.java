package io.massifdb.sqlfrontend.tree;

import org.jspecify.annotations.Nullable;

/// An item of a select list or of RETURNING.
public record Target(Expr value, @Nullable String alias) {}
