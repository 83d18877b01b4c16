/// Compares the stored rows of a table with the entries of its indexes, for CHECK TABLE.
@NullMarked
package io.massifdb.execution.check;

import org.jspecify.annotations.NullMarked;
