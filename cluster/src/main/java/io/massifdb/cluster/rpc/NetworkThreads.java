package io.massifdb.cluster.rpc;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;

/**
 * Event loops. They only read and hand over, so a few suffice, and the fewer there are the more
 * messages one finds each time it wakes.
 */
public final class NetworkThreads {
  private static final int PROCESSORS_PER_LOOP = 4;

  private NetworkThreads() {}

  /** New loops for one kind of connections. */
  public static EventLoopGroup start(String name) {
    int processors = Runtime.getRuntime().availableProcessors();
    return new MultiThreadIoEventLoopGroup(
        (processors + PROCESSORS_PER_LOOP - 1) / PROCESSORS_PER_LOOP,
        new DefaultThreadFactory(name, true),
        NioIoHandler.newFactory());
  }
}
