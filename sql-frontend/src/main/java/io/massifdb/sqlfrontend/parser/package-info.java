/// Text to statements.
///
/// [SqlParser] is the entry. A hand-written lexer follows PostgreSQL's; the grammar of queries and
/// expressions is generated from `src/main/javacc/MassifGrammar.jj` (derived from Calcite's), apart
/// from the operators; the other statements are parsed by one small class per family. All build the
/// records of the package `tree`, and resolve nothing.
@NullMarked
package io.massifdb.sqlfrontend.parser;

import org.jspecify.annotations.NullMarked;
