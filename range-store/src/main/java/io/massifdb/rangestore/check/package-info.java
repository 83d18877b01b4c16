/// Computes the checksums by which the replicas of a range are compared. Read
/// [io.massifdb.rangestore.check.ReplicaChecks] first.
@NullMarked
package io.massifdb.rangestore.check;

import org.jspecify.annotations.NullMarked;
