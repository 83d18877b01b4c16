/// EXPLAIN: checks the options, plans the statement, and runs it for ANALYZE.
@NullMarked
package io.massifdb.sqlengine.statement.explain;

import org.jspecify.annotations.NullMarked;
