/// Runs PL/pgSQL. [PlPgSql] is the language of one session. A `Body` is a parsed program with the
/// plans of its SQL, a `Frame` holds the variables of one call, and `Interpreter` walks the tree.
/// Variables reach SQL as parameters, numbered by slot.
@NullMarked
package io.massifdb.sqlengine.statement.plpgsql;

import org.jspecify.annotations.NullMarked;
