/// What the entries of an index hold and deliver to a [TableRead]: columns, expressions and an
/// order.
@NullMarked
package io.massifdb.planner.index;

import org.jspecify.annotations.NullMarked;
