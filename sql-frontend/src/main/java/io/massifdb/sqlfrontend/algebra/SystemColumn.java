package io.massifdb.sqlfrontend.algebra;

import io.massifdb.expression.type.SqlType;

/// A column of a system table.
public record SystemColumn(String name, SqlType type, boolean nullable) {}
