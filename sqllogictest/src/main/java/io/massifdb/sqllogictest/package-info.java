/// Runs sqllogictest scripts over java.sql: the classic dialect and those of sqllogictest-rs,
/// CockroachDB and DuckDB.
///
/// A script goes [io.massifdb.sqllogictest.LineReader] (files, includes, loops) &rarr;
/// [io.massifdb.sqllogictest.ScriptParser] ([io.massifdb.sqllogictest.ScriptRecord]s, one at a
/// time, so that a script of a million records needs no memory) &rarr;
/// [io.massifdb.sqllogictest.ScriptRunner]. What counts as right: every record that PostgreSQL
/// passes, and the same SQLSTATE where PostgreSQL fails;
/// [io.massifdb.sqllogictest.ExpectedFailures] holds the latter, recorded from a run against
/// PostgreSQL.
@NullMarked
package io.massifdb.sqllogictest;

import org.jspecify.annotations.NullMarked;
