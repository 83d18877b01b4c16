/// The console's history, kept in bounded memory and without a quorum: `ClusterWatch` samples the
/// members, `ChartHistory` keeps their counters, and `RangeHistory` the map of ranges with its
/// events.
@NullMarked
package io.massifdb.server.console.history;

import org.jspecify.annotations.NullMarked;
