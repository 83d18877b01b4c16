/// Runs DDL in a session: takes its locks, changes the catalog, and finishes the change after the
/// commit. Start with [DdlRunner].
@NullMarked
package io.massifdb.sqlengine.statement.ddl;

import org.jspecify.annotations.NullMarked;
