package io.massifdb.catalog.layout;

import io.massifdb.expression.tree.Expression;

/// How the hidden column of an index's expression or predicate is computed.
///
/// @param ordinal of the column in the table row
/// @param value over the table row
/// @param inOldRows whether rows that are read bring the value along, as those of an index from
///   before format 7 do
/// @param forAllRows whether the value is also stored for rows outside the index's predicate, as
///   when a rewrite fills the column while the indexes are hidden
/// @param repeatable whether a row is sure to give the same value again. A routine, for one, can be
///   replaced
/// @param changed whether it is a predicate whose routines have changed since an index was built
public record IndexExpression(
    int ordinal,
    Expression value,
    boolean inOldRows,
    boolean forAllRows,
    boolean repeatable,
    boolean changed) {}
