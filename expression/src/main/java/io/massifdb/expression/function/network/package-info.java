/** Operators and functions on inet, cidr and macaddr. */
@NullMarked
package io.massifdb.expression.function.network;

import org.jspecify.annotations.NullMarked;
