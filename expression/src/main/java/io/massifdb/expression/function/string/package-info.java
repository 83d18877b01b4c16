/** Functions on text and bytea. */
@NullMarked
package io.massifdb.expression.function.string;

import org.jspecify.annotations.NullMarked;
