/// The memory that queries may hold: a [MemoryBudget] each, from the node's pool.
@NullMarked
package io.massifdb.execution.memory;

import org.jspecify.annotations.NullMarked;
