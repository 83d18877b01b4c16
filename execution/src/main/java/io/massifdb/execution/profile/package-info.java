/// Counts the rows and the time of each plan node, for EXPLAIN ANALYZE.
@NullMarked
package io.massifdb.execution.profile;

import org.jspecify.annotations.NullMarked;
