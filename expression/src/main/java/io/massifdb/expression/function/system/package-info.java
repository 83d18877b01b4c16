/// Functions that need the session or the catalog.
@NullMarked
package io.massifdb.expression.function.system;

import org.jspecify.annotations.NullMarked;
