/// Plans INSERT, UPDATE, DELETE and MERGE, with their conflicts and foreign keys.
@NullMarked
package io.massifdb.planner.dml;

import org.jspecify.annotations.NullMarked;
