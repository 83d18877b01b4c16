/// The parse tree: immutable records that say what was written, and nothing of what it means.
///
/// [Statement] and its families have a record per kind of statement, [QueryExpr] a query with its
/// clauses, [Expr] the expressions and [FromItem] what stands in FROM. [Trees] walks them. A
/// position is the place of a character in the text, counted from 1; 0 means that the node stands
/// in no text.
@NullMarked
package io.massifdb.sqlfrontend.tree;

import org.jspecify.annotations.NullMarked;
