/**
 * How nodes find each other, talk, and share out the ranges.
 *
 * <p>{@code rpc} carries messages over Netty, and {@code rangecall} sends batches to ranges through
 * it. {@code membership} initialises the cluster, lets nodes join, and keeps their addresses.
 * {@code version} agrees on the active format version.
 *
 * <p>The leaseholder of the system range runs the {@code allocator}, which repairs and balances
 * replicas and leases. Each node runs its own {@code health} probes and its {@code repair} of
 * replicas and disks; {@code recovery} plans how survivors go on without a majority. Apart from
 * {@code rpc} and the node's identity files, all of this goes through the seams and so runs in the
 * simulation.
 */
@NullMarked
package io.massifdb.cluster;

import org.jspecify.annotations.NullMarked;
