package io.massifdb.catalog.layout;

import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.expression.type.SqlType;

/// A column as the executor sees it.
///
/// @param id identifier in the descriptor, never reused
/// @param virtual whether the row does not store it: a virtual generated column, or an expression
///   of an index
public record TableColumn(
    int id,
    String name,
    SqlType type,
    boolean nullable,
    boolean hidden,
    SchemaState state,
    boolean virtual) {}
