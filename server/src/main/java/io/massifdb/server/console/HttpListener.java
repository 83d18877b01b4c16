package io.massifdb.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.rpc.FileLimit;
import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.rpc.TlsSource;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves HTTP, and with a certificate HTTPS on the same port. A connection carries one request.
/// Connections are limited in number and age, so silent clients cannot use up the node's sockets.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports in exceptionCaught and in closing
final class HttpListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
  private static final int THREADS_MAX = 32;
  private static final int CONNECTIONS_MAX = FileLimit.OF_PROCESS.http();
  private static final int CONNECTION_SECONDS_MAX = 60;
  private static final int BODY_BYTES_MAX = 16 << 10;

  /// Forbids inline code, other origins and framing.
  private static final String CONTENT_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

  private final Function<Request, Response> routes;
  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("http", true), NioIoHandler.newFactory());

  /// Platform threads answer while the virtual ones are stuck; virtual ones take the overflow.
  private final ExecutorService executor =
      new ThreadPoolExecutor(
          0,
          THREADS_MAX,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("http-request-", 1).factory(),
          (request, _) -> Thread.startVirtualThread(request));

  /// Oldest first. Confined to the loop.
  private final SequencedSet<Channel> connections = new LinkedHashSet<>();

  private final Channel listener;

  /// Binds the port. `routes` may block.
  HttpListener(String listen, @Nullable TlsSource tls, Function<Request, Response> routes) {
    this.routes = routes;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    limit(channel);
                    if (tls != null) {
                      channel.pipeline().addLast(new OptionalSslHandler(tls.contextFor(channel)));
                    }
                    channel.pipeline().addLast(new HttpServerCodec(), new Exchange());
                  }
                })
            .bind(HostAndPort.parse(listen).resolve())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      loop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
      throw new UncheckedIOException(
          "cannot listen on " + listen + ": " + bound.cause().getMessage(),
          new IOException(bound.cause()));
    }
    this.listener = bound.channel();
  }

  /// The oldest connection makes room, so that a health probe always gets in.
  private void limit(Channel channel) {
    if (connections.size() >= CONNECTIONS_MAX) {
      connections.removeFirst().close();
    }
    connections.add(channel);
    Future<?> timer =
        channel
            .eventLoop()
            .schedule(() -> channel.close(), CONNECTION_SECONDS_MAX, TimeUnit.SECONDS);
    channel
        .closeFuture()
        .addListener(_ -> {
          timer.cancel(false);
          connections.remove(channel);
        });
  }

  int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
    loop.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
    executor.shutdownNow();
  }

  /// Reads one request, answers and closes.
  private final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private @Nullable HttpRequest head;
    private boolean answering;

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
      if (answering) {
        return;
      }
      if (part instanceof HttpRequest request) {
        head = request;
      }
      if (part instanceof HttpContent content && body.size() <= BODY_BYTES_MAX) {
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
      }
      HttpRequest complete = head;
      if (part.decoderResult().isFailure()) {
        answering = true;
        send(context, Response.text(400, "bad request"));
      } else if (part instanceof LastHttpContent && complete != null) {
        answering = true;
        boolean encrypted = context.pipeline().get(SslHandler.class) != null;
        InetSocketAddress client = (InetSocketAddress) context.channel().remoteAddress();
        executor.execute(() -> send(context, answer(complete, body, encrypted, client)));
      }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof ChannelInputShutdownEvent && !answering) {
        context.close();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.debug("HTTP connection ends", cause);
      context.close();
    }
  }

  private Response answer(
      HttpRequest head, ByteArrayOutputStream body, boolean encrypted, InetSocketAddress client) {
    if (body.size() > BODY_BYTES_MAX) {
      return Response.text(413, "the body is too large");
    }
    Request request;
    try {
      URI uri = URI.create(head.uri());
      String form =
          head.method().equals(HttpMethod.POST) ? body.toString(UTF_8) : uri.getRawQuery();
      request =
          new Request(
              head.method().name(),
              Objects.requireNonNullElse(uri.getPath(), ""),
              new QueryStringDecoder(Objects.requireNonNullElse(form, ""), false).parameters(),
              head.headers(),
              encrypted,
              client);
    } catch (IllegalArgumentException _) {
      return Response.text(400, "bad request");
    }
    try {
      return routes.apply(request);
    } catch (RuntimeException e) {
      LOG.warn("request {} failed", request, e);
      return Response.text(500, "internal error");
    }
  }

  /// The codec leaves out the body of an answer to HEAD.
  private static void send(ChannelHandlerContext context, Response response) {
    FullHttpResponse message =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(response.status()),
            Unpooled.wrappedBuffer(response.body()));
    response.headers().forEach(message.headers()::set);
    message
        .headers()
        .set("Content-Type", response.type())
        .setInt("Content-Length", message.content().readableBytes())
        .set("X-Content-Type-Options", "nosniff")
        .set("Content-Security-Policy", CONTENT_POLICY)
        .set("Referrer-Policy", "no-referrer")
        .set("Cache-Control", "no-store")
        .set("Connection", "close");
    context.writeAndFlush(message).addListener(ChannelFutureListener.CLOSE);
  }
}
