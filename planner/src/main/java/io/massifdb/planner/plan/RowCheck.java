package io.massifdb.planner.plan;

import io.massifdb.expression.Expression;

/// A CHECK constraint: boolean over the table row, must not be false.
///
/// @param ofView whether it is the CHECK OPTION of the view of this name
public record RowCheck(String name, Expression condition, boolean ofView) {}
