/**
 * Messages between nodes over Netty: {@link io.massifdb.cluster.rpc.NettyTransport} is the
 * production twin of the seam {@link io.massifdb.kvapi.seam.Transport}.
 */
@NullMarked
package io.massifdb.cluster.rpc;

import org.jspecify.annotations.NullMarked;
