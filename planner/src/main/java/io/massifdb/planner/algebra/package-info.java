/// The planner's own logical nodes, and the questions about algebra that rules share.
@NullMarked
package io.massifdb.planner.algebra;

import org.jspecify.annotations.NullMarked;
