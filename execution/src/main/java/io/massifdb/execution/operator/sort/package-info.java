/// Sorts in memory and on disk, LIMIT and top-N.
@NullMarked
package io.massifdb.execution.operator.sort;

import org.jspecify.annotations.NullMarked;
