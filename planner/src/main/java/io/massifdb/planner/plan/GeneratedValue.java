package io.massifdb.planner.plan;

import io.massifdb.expression.Expression;

/// The value of a generated column.
///
/// @param ordinal of the column in the table row
/// @param value over the new table row; reads no generated column
/// @param onUpdate whether an update by this statement computes it again
public record GeneratedValue(int ordinal, Expression value, boolean onUpdate) {}
