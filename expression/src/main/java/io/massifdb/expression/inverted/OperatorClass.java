package io.massifdb.expression.inverted;

import io.massifdb.expression.type.SqlType;
import java.util.function.Predicate;

/// An [IndexScheme] under the name that PostgreSQL has for it with an access method. Descriptors
/// store the name.
///
/// @param method the name of the access method
/// @param isDefault whether a column that it accepts gets it when the index names no class
/// @param extension the one that brings it; empty when it is built in
/// @param inputType `typname` of `pg_opclass.opcintype`
public record OperatorClass(
    String name,
    String method,
    boolean isDefault,
    String extension,
    String inputType,
    Predicate<SqlType> accepts,
    IndexScheme scheme) {}
