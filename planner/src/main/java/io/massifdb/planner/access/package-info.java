/// Chooses the index and the spans by which a table is read. Start at [AccessPaths].
@NullMarked
package io.massifdb.planner.access;

import org.jspecify.annotations.NullMarked;
