/** Rows in columns: a {@link Batch} of {@link Vector}s, and hash tables over their keys. */
@NullMarked
package io.massifdb.expression.vector;

import org.jspecify.annotations.NullMarked;
