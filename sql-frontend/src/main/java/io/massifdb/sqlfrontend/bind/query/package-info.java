/// Binds queries. [QueryBinder] is the entry. A SELECT binds its FROM, then all its expressions,
/// and only then builds its nodes from the bottom up: WHERE, grouping, HAVING, windows,
/// set-returning functions, DISTINCT, order and limits.
@NullMarked
package io.massifdb.sqlfrontend.bind.query;

import org.jspecify.annotations.NullMarked;
