/// The extension `intarray`: arrays of integers as lists and sets, and the type `query_int`.
@NullMarked
package io.massifdb.expression.datatype.intarray;

import org.jspecify.annotations.NullMarked;
