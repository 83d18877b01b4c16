package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;

/// Of the rows of an inverted scan only so many nearest ones are needed. The scan's one condition
/// names the distance; it may give further rows, and gives them in no order.
///
/// @param distance over the scan's output
/// @param count without columns
public record Nearest(Expression distance, Expression count) {}
