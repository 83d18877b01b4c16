/** Runs DDL in a session: writes the catalog, builds indexes and rewrites rows. */
@NullMarked
package io.massifdb.sqlengine.schemachange;

import org.jspecify.annotations.NullMarked;
