package io.massifdb.catalog.layout;

import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.expression.type.SqlType;

/// A column as the executor sees it.
///
/// @param id identifier in the descriptor, never reused
/// @param nullable whether a stored row may hold NULL
/// @param rejectsNull whether a new row must not. Both hold under a NOT NULL that is NOT VALID
/// @param virtual whether the row does not store it: a virtual generated column, or an expression
///   of an index
public record TableColumn(
    int id,
    String name,
    SqlType type,
    boolean nullable,
    boolean rejectsNull,
    boolean hidden,
    SchemaState state,
    boolean virtual) {}
