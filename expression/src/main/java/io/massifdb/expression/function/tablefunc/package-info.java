/// The extension `tablefunc`: functions that reshape the rows of a query.
@NullMarked
package io.massifdb.expression.function.tablefunc;

import org.jspecify.annotations.NullMarked;
