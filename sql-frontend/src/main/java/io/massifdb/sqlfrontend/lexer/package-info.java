/// Splits SQL text into tokens by PostgreSQL's rules.
@NullMarked
package io.massifdb.sqlfrontend.lexer;

import org.jspecify.annotations.NullMarked;
