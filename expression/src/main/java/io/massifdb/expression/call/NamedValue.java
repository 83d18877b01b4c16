package io.massifdb.expression.call;

import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// One argument of a function that takes names and values in turn.
public record NamedValue(String name, SqlType type, @Nullable Object value) {}
