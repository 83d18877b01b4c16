/// Binds INSERT, UPDATE, DELETE and MERGE: each becomes a query for the rows to write, with
/// expressions over the written row for RETURNING, checks and generated columns. A simple view is
/// changed through [DmlTarget], which shows its columns as expressions over the table's.
/// [StatementBinder] is the entry.
@NullMarked
package io.massifdb.sqlfrontend.bind.dml;

import org.jspecify.annotations.NullMarked;
