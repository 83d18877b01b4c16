package io.massifdb.cluster.rpc;

import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/// Event loops, and the kinds of sockets that they can serve.
public record EventLoops(
    EventLoopGroup group,
    ChannelFactory<? extends ServerSocketChannel> listeners,
    ChannelFactory<? extends SocketChannel> sockets)
    implements AutoCloseable {
  /// The fewer loops there are, the more messages each finds when it wakes.
  private static final int PROCESSORS_PER_LOOP = 4;

  /// Creates loops with dedicated threads that only read, dispatch and write. Works on any
  /// platform.
  public static EventLoops portable(String name) {
    int processors = Runtime.getRuntime().availableProcessors();
    return portable(
        new MultiThreadIoEventLoopGroup(
            Math.ceilDiv(processors, PROCESSORS_PER_LOOP),
            new DefaultThreadFactory(name, true),
            NioIoHandler.newFactory()));
  }

  /// For a group that serves the JDK's sockets, or none.
  public static EventLoops portable(EventLoopGroup group) {
    return new EventLoops(group, NioServerSocketChannel::new, NioSocketChannel::new);
  }

  /// Closes all their sockets and ends the loops, without waiting for that.
  @Override
  public void close() {
    var _ = group.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
  }
}
