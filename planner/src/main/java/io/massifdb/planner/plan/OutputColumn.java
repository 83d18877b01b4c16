package io.massifdb.planner.plan;

import io.massifdb.expression.type.SqlType;

/// A column that a plan node delivers.
public record OutputColumn(String name, SqlType type) {}
