/// How well the replicas of a range meet its placement ([io.massifdb.cluster.placement.Spread]),
/// for the allocator and for those who watch it.
@NullMarked
package io.massifdb.cluster.placement;

import org.jspecify.annotations.NullMarked;
