/// Rewrites and backfills the rows of a table for DDL, and records that for change streams.
@NullMarked
package io.massifdb.sqlengine.statement.ddl.rows;

import org.jspecify.annotations.NullMarked;
