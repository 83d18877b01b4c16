/**
 * What the console remembers, in bounded memory and without a quorum: {@code ClusterWatch} samples
 * the members, {@code ChartHistory} keeps their counters, and {@code RangeHistory} the map of
 * ranges with its events.
 */
@NullMarked
package io.massifdb.server.console.history;

import org.jspecify.annotations.NullMarked;
