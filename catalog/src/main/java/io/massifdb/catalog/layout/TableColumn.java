package io.massifdb.catalog.layout;

import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.expression.type.SqlType;

/// A column as the executor sees it.
///
/// @param id identifier in the descriptor, never reused
/// @param virtual whether it is an expression of an index that the row does not store
public record TableColumn(
    int id,
    String name,
    SqlType type,
    boolean nullable,
    boolean hidden,
    SchemaState state,
    boolean virtual) {}
