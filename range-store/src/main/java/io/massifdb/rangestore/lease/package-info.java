/// The state that a replica keeps only while it holds the lease: the timestamp cache, the closed
/// timestamp, and when it last heard of each coordinator. A [LeaseState] holds it for one lease.
@NullMarked
package io.massifdb.rangestore.lease;

import org.jspecify.annotations.NullMarked;
