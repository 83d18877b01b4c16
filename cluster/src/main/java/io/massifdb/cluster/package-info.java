/// How nodes find each other, talk, and share out the ranges.
///
/// `rpc` carries messages over Netty, and `rangecall` sends batches to ranges through it.
/// `membership` initialises the cluster, lets nodes join, and keeps their addresses. `version`
/// agrees on the active format version.
///
/// The leaseholder of the system range runs the `allocator`, which repairs and balances replicas
/// and leases. Each node runs its own `health` probes and its `repair` of replicas and disks;
/// `recovery` plans how survivors go on without a majority. Apart from `rpc` and the node's
/// identity files, all of this goes through the seams and so runs in the simulation.
@NullMarked
package io.massifdb.cluster;

import org.jspecify.annotations.NullMarked;
