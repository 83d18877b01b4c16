/// The extension `cube`, and `earthdistance`, which builds on it.
@NullMarked
package io.massifdb.expression.datatype.cube;

import org.jspecify.annotations.NullMarked;
