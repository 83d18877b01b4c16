/** Runs EXPLAIN. */
 * EXPLAIN: checks the options, plans the statement, and runs it for ANALYZE.
package io.massifdb.sqlengine.explain;

import org.jspecify.annotations.NullMarked;
