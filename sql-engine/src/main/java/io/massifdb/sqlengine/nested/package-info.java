/**
 * Statements that run inside a running statement of the same session and transaction: those of
 * routines, triggers and DO blocks. {@link io.massifdb.sqlengine.nested.NestedStatements} is the
 * entry.
 */
@NullMarked
package io.massifdb.sqlengine.nested;

import org.jspecify.annotations.NullMarked;
