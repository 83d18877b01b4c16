/// Describes the columns, expressions and order that an index delivers to a [TableRead].
@NullMarked
package io.massifdb.planner.index;

import org.jspecify.annotations.NullMarked;
