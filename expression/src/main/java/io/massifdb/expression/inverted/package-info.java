/// The support of types for inverted indexes: a [TermScheme] splits a value into terms, and turns a
/// condition into a [TermQuery]. An [OperatorClass] gives a scheme its name in SQL.
@NullMarked
package io.massifdb.expression.inverted;

import org.jspecify.annotations.NullMarked;
