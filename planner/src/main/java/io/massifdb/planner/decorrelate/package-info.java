/// Rules that replace sub-queries by joins, or by evaluation for each outer row.
@NullMarked
package io.massifdb.planner.decorrelate;

import org.jspecify.annotations.NullMarked;
