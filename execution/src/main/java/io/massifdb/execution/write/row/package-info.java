/// Computes, checks and stores the rows of one table with their index entries. Start with
/// [RowWriter].
@NullMarked
package io.massifdb.execution.write.row;

import org.jspecify.annotations.NullMarked;
