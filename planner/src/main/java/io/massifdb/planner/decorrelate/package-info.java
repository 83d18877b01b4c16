/** Rewrites sub-queries into joins. */
@NullMarked
package io.massifdb.planner.decorrelate;

import org.jspecify.annotations.NullMarked;
