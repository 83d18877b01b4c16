/// Statements that write in several steps: MERGE and data-modifying CTEs.
@NullMarked
package io.massifdb.execution.write.step;

import org.jspecify.annotations.NullMarked;
