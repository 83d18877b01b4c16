/// Arrays and rows, whose parts are values of other types.
@NullMarked
package io.massifdb.expression.datatype.composite;

import org.jspecify.annotations.NullMarked;
