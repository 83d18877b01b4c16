/// Rows that are locked above a join, a sub-query or a barrier, and the second test of those that
/// have changed since the snapshot.
@NullMarked
package io.massifdb.planner.locking;

import org.jspecify.annotations.NullMarked;
