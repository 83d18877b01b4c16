/// Runs the rules in named phases. [Phases] lists them.
@NullMarked
package io.massifdb.planner.phase;

import org.jspecify.annotations.NullMarked;
