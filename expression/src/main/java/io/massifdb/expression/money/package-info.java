/// The type `money`.
@NullMarked
package io.massifdb.expression.money;

import org.jspecify.annotations.NullMarked;
