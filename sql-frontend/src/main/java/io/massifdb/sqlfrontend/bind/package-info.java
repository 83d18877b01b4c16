/// The binder: one pass from the parse tree to Calcite's algebra, by PostgreSQL's rules for names
/// and types, with its errors and positions. [Binder] is the entry; it only reads the tree.
///
/// Each expression is bound in a *scope*, which knows the range entries and CTEs in sight, the
/// clause, and the scope around it. A name resolves to a *column identity*, not to a position. Only
/// when a node is built (`Rows`) does a column of its input become an input reference, or, inside a
/// sub-query or on the right of LATERAL, a field of a correlation variable. A column that the input
/// lacks stays as it is, until a node further out delivers it; so correlation across any number of
/// levels needs no case of its own.
///
/// An aggregate, a window function or a set-returning function is registered with the query level
/// that computes it, and stands in its expression as one more column. An aggregate of an outer
/// query is therefore just an outer column.
///
/// Strings, NULL and parameters without a declared type are *unknown* until their context converts
/// them. If a parameter got its type that way, the statement is bound once more, so that all uses
/// agree.
///
/// The packages: `scope` has the state above, `expression` types calls and constructs, `query`
/// builds SELECT clause by clause, and `dml` makes of INSERT, UPDATE, DELETE and MERGE a query for
/// the rows to write. `context` is the input and `result` the output. `expression` and `query`
/// import each other, because expressions contain queries and queries contain expressions.
@NullMarked
package io.massifdb.sqlfrontend.bind;

import org.jspecify.annotations.NullMarked;
