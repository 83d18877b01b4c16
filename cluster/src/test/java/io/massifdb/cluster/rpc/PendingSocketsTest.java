package io.massifdb.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // the client sees what became of a write
class PendingSocketsTest {
  private static final int LIMIT = 16;

  private final EventLoopGroup group = EventLoops.portable("test").group();
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  @Test
  void silentSocketsGiveWayToClients() throws IOException {
    int port = listen();
    Socket early = connect(port);
    assertThat(echoes(early)).isTrue();
    List<Socket> silent = new ArrayList<>();
    for (int i = 0; i < 4 * LIMIT; i++) {
      silent.add(connect(port));
    }
    assertThat(echoes(connect(port))).isTrue();
    for (Socket closed : silent.subList(0, 3 * LIMIT)) {
      assertThat(closed.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(echoes(early)).isTrue();
  }

  /// A server whose clients are logged in by their first byte.
  private int listen() {
    Channel listener =
        new ServerBootstrap()
            .group(group)
            .channel(NioServerSocketChannel.class)
            .handler(new PendingSockets(LIMIT, Duration.ofHours(1)))
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel.pipeline().addLast(new Echo());
                  }
                })
            .bind(InetAddress.getLoopbackAddress(), 0)
            .syncUninterruptibly()
            .channel();
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  private static final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      PendingSockets.loggedIn(context.channel());
      context.writeAndFlush(message);
    }
  }

  private Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setSoTimeout(30_000);
    return socket;
  }

  private static boolean echoes(Socket socket) throws IOException {
    socket.getOutputStream().write(7);
    return socket.getInputStream().read() == 7;
  }
}
