package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;

/// Tells an inverted scan that only the `count` nearest rows are needed. The scan's only condition
/// names the distance. It may return more rows, and returns them unordered.
///
/// @param distance over the scan's output
/// @param count an expression without columns
public record Nearest(Expression distance, Expression count) {}
