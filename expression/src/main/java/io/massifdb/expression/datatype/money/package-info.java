/// The type `money`: amounts in cents, read and written as in the locale C.
@NullMarked
package io.massifdb.expression.datatype.money;

import org.jspecify.annotations.NullMarked;
