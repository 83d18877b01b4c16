/// Computes window functions over the frames of sorted partitions.
@NullMarked
package io.massifdb.execution.operator.window;

import org.jspecify.annotations.NullMarked;
