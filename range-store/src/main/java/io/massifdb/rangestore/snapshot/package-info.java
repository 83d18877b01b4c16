/// The parts of a Raft snapshot, on the wire and on the disk of its receiver. The loop decides when
/// to send and install one. Read [SnapshotPart] first.
@NullMarked
package io.massifdb.rangestore.snapshot;

import org.jspecify.annotations.NullMarked;
