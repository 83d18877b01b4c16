/// SQL text to relational algebra.
///
/// ```
/// lexer    text -> tokens, as PostgreSQL cuts them; `SqlScanner` serves all who read SQL text
/// parser   tokens -> the immutable records of `tree`
/// bind     tree + catalog -> Calcite's algebra, with the operators and types of `algebra`
/// deparse  bound tree -> the text of a definition, as it is stored or as PostgreSQL prints it
/// ```
///
/// Beside that way stands `fingerprint`, which finds the shape of a text without parsing it.
///
/// Nothing here does I/O or keeps state between statements: the same text and catalog give the same
/// algebra. An error is an `SqlException` with PostgreSQL's SQLSTATE, message and position. Time is
/// linear in the size of a statement, and every loop that grows with it can be cancelled.
@NullMarked
package io.massifdb.sqlfrontend;

import org.jspecify.annotations.NullMarked;
