/// What an inverted index knows of a type: a [io.massifdb.expression.inverted.TermScheme] takes a
/// value apart into terms, and turns a condition into a
/// [io.massifdb.expression.inverted.TermQuery]. [io.massifdb.expression.inverted.OperatorClasses]
/// gives the schemes the names of PostgreSQL's operator classes.
@NullMarked
package io.massifdb.expression.inverted;

import org.jspecify.annotations.NullMarked;
