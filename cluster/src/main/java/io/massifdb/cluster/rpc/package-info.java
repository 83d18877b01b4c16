/// Messages between nodes over Netty: [io.massifdb.cluster.rpc.NettyTransport] is the production
/// twin of the seam [io.massifdb.kvapi.seam.Transport].
@NullMarked
package io.massifdb.cluster.rpc;

import org.jspecify.annotations.NullMarked;
