/** SQL types and their rules: casts, common types, order and equality. Start at {@link SqlType}. */
@NullMarked
package io.massifdb.expression.type;

import org.jspecify.annotations.NullMarked;
