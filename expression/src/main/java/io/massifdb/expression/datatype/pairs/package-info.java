/// The stored form of an `hstore`. It lies apart from the type's functions, which evaluate
/// expressions, because the conversion of any value to JSON reads it.
@NullMarked
package io.massifdb.expression.datatype.pairs;

import org.jspecify.annotations.NullMarked;
