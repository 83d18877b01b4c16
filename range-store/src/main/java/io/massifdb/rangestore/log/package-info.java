/// The Raft log of a store: one segmented, append-only log for all ranges, so that one sync makes
/// the entries of all of them durable.
///
/// Read [RaftLogStore] first; docs/internals/formats/raft-log.md specifies the format. [FileDisk]
/// is the production implementation of the `Disk` seam.
@NullMarked
package io.massifdb.rangestore.log;

import org.jspecify.annotations.NullMarked;
