/** Functions that need the session or the catalog, and the ports through which they reach them. */
@NullMarked
package io.massifdb.expression.function.system;

import org.jspecify.annotations.NullMarked;
