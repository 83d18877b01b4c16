/// What an inverted index knows of a type: a [TermScheme] takes a value apart into terms, and turns
/// a condition into a [TermQuery]. An [OperatorClass] gives a scheme its name in SQL.
@NullMarked
package io.massifdb.expression.inverted;

import org.jspecify.annotations.NullMarked;
