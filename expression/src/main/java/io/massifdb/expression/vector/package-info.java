/// Rows in columns: a [Batch] of [Vector]s.
@NullMarked
package io.massifdb.expression.vector;

import org.jspecify.annotations.NullMarked;
