/// Recorded plans. A package of its own, so that it reaches only what the planner makes public.
@NullMarked
package io.massifdb.planner.scripts;

import org.jspecify.annotations.NullMarked;
