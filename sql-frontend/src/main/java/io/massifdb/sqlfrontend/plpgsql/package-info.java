/// PL/pgSQL's text as a tree: [io.massifdb.sqlfrontend.plpgsql.PlParser] makes a
/// [io.massifdb.sqlfrontend.plpgsql.Program]. Variables and labels are resolved here; the SQL
/// inside is only checked for its syntax, and is bound when it first runs.
@NullMarked
package io.massifdb.sqlfrontend.plpgsql;

import org.jspecify.annotations.NullMarked;
