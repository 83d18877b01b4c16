/// Reads and locks the rows of tables and indexes.
@NullMarked
package io.massifdb.execution.operator.scan;

import org.jspecify.annotations.NullMarked;
