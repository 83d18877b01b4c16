/// Builds, folds and rewrites scalar expressions in the executor's form.
@NullMarked
package io.massifdb.planner.scalar;

import org.jspecify.annotations.NullMarked;
