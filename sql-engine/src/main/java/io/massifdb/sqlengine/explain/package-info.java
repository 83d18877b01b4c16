/** Runs EXPLAIN. */
@NullMarked
package io.massifdb.sqlengine.explain;

import org.jspecify.annotations.NullMarked;
