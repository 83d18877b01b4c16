/**
 * Runs PL/pgSQL. {@link io.massifdb.sqlengine.plpgsql.PlPgSql} is the language of one session. A
 * {@code Body} is a parsed program with the plans of its SQL, a {@code Frame} the variables of one
 * call, and {@code Interpreter} walks the tree. Variables reach SQL as parameters, numbered by
 * slot.
 */
@NullMarked
package io.massifdb.sqlengine.plpgsql;

import org.jspecify.annotations.NullMarked;
