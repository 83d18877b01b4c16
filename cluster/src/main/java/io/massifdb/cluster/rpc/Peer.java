package io.massifdb.cluster.rpc;

import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The outgoing connection to one peer and lane. While it is open, callers write into its
/// [FrameOutput] themselves. Opening, closing and what is said meanwhile are confined to one event
/// loop. The public methods may be called from any thread.
///
/// States: idle -> connecting -> open -> idle. While connecting, frames wait in a bounded queue.
/// After a failed attempt nothing is tried for `RETRY`: calls fail at once and sends are dropped,
/// so that a dead peer costs its callers nothing. A connection that is half open is replaced
/// ([HalfOpenCheck]).
@SuppressWarnings(
    "FutureReturnValueIgnored") // Netty's futures end in listeners or in channel closing
final class Peer {
  private static final Duration RETRY = Duration.ofMillis(100);
  private static final Duration SWEEP = Duration.ofMillis(50);
  private static final int WAITING_FRAMES_MAX = 4096;
  private static final int SEND_BUFFER_BYTES_MAX = 32 << 20;
  private static final int UNANSWERED_GREETINGS_BEFORE_WARNING = 3;

  /// Relayed calls above this size are refused while the send buffer is full. A third node takes
  /// them as fast as their origin sends, and its own link to the target may be slower.
  private static final int RELAYED_BULK_BYTES = 64 << 10;

  private final NettyTransport transport;
  private final String address;
  private final int called;
  private final int turn;
  private final EventLoop loop;
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicBoolean sweeping = new AtomicBoolean();

  /// Counts frames queued on the event loop. Later frames queue behind them, to keep the order.
  private final AtomicInteger queuedOnLoop = new AtomicInteger();

  private final Queue<Frame> waiting = new ArrayDeque<>();
  private volatile @Nullable Connection connection;
  private boolean connecting;
  private boolean closed;
  private long retryAtNanos;

  /// Connections in a row on which the greeting got no answer.
  private int unansweredGreetings;

  /// The reason why the last attempt to connect failed, if known.
  private @Nullable String diagnosis;

  /// Whether that attempt reached the other side, and one of the two did not accept the other.
  private volatile boolean refused;

  private final HalfOpenCheck halfOpen = new HalfOpenCheck();
  private volatile long heardNanos;

  /// Announces a new active version before any later frame. The receiver marks its data directory
  /// before reading on, or closes the connection if its release is older. So neither stores data
  /// that its format does not allow.
  private record Connection(
      io.netty.channel.Channel channel,
      FrameOutput output,
      Handshake handshake,
      int called,
      AtomicInteger toldVersion) {
    void greet() {
      Frame.Greeting greeting = handshake.greeting(called);
      output.write(greeting);
      toldVersion.accumulateAndGet(greeting.activeVersion(), Math::max);
    }

    void write(Frame frame) {
      if (handshake.activeVersion() > toldVersion.get()) {
        greet();
      }
      output.write(frame);
    }

    long unsentBytes() {
      return channel.isWritable()
          ? SEND_BUFFER_BYTES_MAX - channel.bytesBeforeUnwritable()
          : SEND_BUFFER_BYTES_MAX / 2 + channel.bytesBeforeWritable();
    }

    /// Closes below TLS and discards unsent data, which must not arrive when the link is back.
    void abort() {
      if (channel.isOpen()) {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
        channel.pipeline().firstContext().close();
      }
    }
  }

  private record Pending(CompletableFuture<byte[]> answer, long deadlineNanos) {}

  /// @param called the member that must answer; 0 for whoever listens
  /// @param turn chooses among the IP addresses of a host name
  Peer(NettyTransport transport, String address, int called, int turn, EventLoop loop) {
    this.called = called;
    this.turn = turn;
    this.transport = transport;
    this.address = address;
    this.loop = loop;
    this.retryAtNanos = transport.clock().monotonicNanos();
    this.heardNanos = retryAtNanos;
  }

  String address() {
    return address;
  }

  CompletableFuture<byte[]> call(Channel channel, byte[] payload, Duration timeout) {
    // The peer would close the connection, and so fail all other calls on it.
    if (payload.length > channel.payloadBytesMax()) {
      return CompletableFuture.failedFuture(
          new TransportException(Transport.tooLarge(payload), false));
    }
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    long deadline = transport.clock().monotonicNanos() + timeout.toNanos();
    long id = lastId.incrementAndGet();
    Frame.Call frame = new Frame.Call(id, channel, payload);
    Connection open = direct();
    if (open == null) {
      onLoop(() -> startCall(frame, new Pending(answer, deadline)));
      return answer;
    }
    if (channel.isOfRelay() && payload.length > RELAYED_BULK_BYTES && !open.channel.isWritable()) {
      return CompletableFuture.failedFuture(
          new TransportException("the connection to " + address + " is congested", false));
    }
    pending.put(id, new Pending(answer, deadline));
    open.write(frame);
    if (!open.equals(connection)) {
      // The connection's pending calls may have been failed before this one was registered.
      fail(id, "connection to " + address + " was lost", true);
    }
    scheduleSweep();
    return answer;
  }

  void send(Channel channel, byte[] payload) {
    if (payload.length > channel.payloadBytesMax()) {
      transport.handshake().warnOnce("dropped on " + channel + ": " + Transport.tooLarge(payload));
      return;
    }
    Frame frame = new Frame.Send(channel, payload);
    Connection open = direct();
    if (open == null) {
      onLoop(() -> transmit(frame));
    } else if (open.channel.isWritable()) {
      open.write(frame);
    }
  }

  private @Nullable Connection direct() {
    Connection open = connection;
    return queuedOnLoop.get() == 0 ? open : null;
  }

  private void onLoop(Runnable step) {
    queuedOnLoop.incrementAndGet();
    loop.execute(() -> {
      try {
        step.run();
      } finally {
        queuedOnLoop.decrementAndGet();
      }
    });
  }

  void reconnect() {
    loop.execute(this::closeConnection);
  }

  void close() {
    loop.execute(() -> {
      closed = true;
      closeConnection();
      failAll("transport is closed", true);
    });
  }

  /// As [#close], for a link that has failed.
  void abandon() {
    loop.execute(() -> {
      closed = true;
      Connection open = connection;
      if (open != null) {
        open.abort();
      }
      failAll("the connection to " + address + " was given up", true);
    });
  }

  boolean hasHeard(long sinceNanos) {
    return heardNanos - sinceNanos > 0;
  }

  private void closeConnection() {
    Connection open = connection;
    if (open != null) {
      open.channel.close();
    }
  }

  private void startCall(Frame.Call frame, Pending call) {
    pending.put(frame.id(), call);
    if (!transmit(frame)) {
      fail(frame.id(), unreachable(), false);
    }
    scheduleSweep();
  }

  private String unreachable() {
    return address + " cannot be reached" + (diagnosis == null ? "" : ": " + diagnosis);
  }

  /// The first finding is the cause; later ones follow from it.
  private void diagnose(@Nullable String finding) {
    if (diagnosis == null) {
      diagnosis = finding;
    }
  }

  private void noteRefusal(@Nullable String finding) {
    diagnose(finding);
    if (finding != null) {
      refused = true;
    }
  }

  /// False when the frame was dropped: nothing of it was sent.
  private boolean transmit(Frame frame) {
    Connection open = connection;
    if (open != null) {
      open.write(frame);
      return true;
    }
    if (closed || (!connecting && transport.clock().monotonicNanos() < retryAtNanos)) {
      return false;
    }
    if (waiting.size() >= WAITING_FRAMES_MAX) {
      return false;
    }
    waiting.add(frame);
    connect();
    return true;
  }

  private void connect() {
    if (connecting) {
      return;
    }
    connecting = true;
    diagnosis = null;
    refused = false;
    HostAndPort target = HostAndPort.parse(address);
    transport
        .lookupOf(target, turn)
        .address(transport.configuration().connectTimeout())
        .whenCompleteAsync(
            (resolved, failure) -> {
              if (failure != null) {
                diagnose(ConnectionFailures.ofLookup(failure));
              }
              if (failure != null || closed) {
                connectFailed();
              } else {
                connect(target, resolved);
              }
            },
            loop);
  }

  private void connect(HostAndPort target, InetSocketAddress resolved) {
    TransportConfiguration configuration = transport.configuration();
    new Bootstrap()
        .group(loop)
        .channelFactory(transport.loops().sockets())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(
            ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(SEND_BUFFER_BYTES_MAX / 2, SEND_BUFFER_BYTES_MAX))
        .option(
            ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) configuration.connectTimeout().toMillis())
        .handler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel channel) {
                FramePipeline.install(channel, configuration.clientTls(), target);
                ChannelPipeline pipeline = channel.pipeline();
                ChannelHandlerContext tls = pipeline.context(SslHandler.class);
                pipeline.addFirst(new PortMismatchDetector(tls != null, Peer.this::noteRefusal));
                if (tls != null) {
                  pipeline.addAfter(
                      tls.name(), null, new PortMismatchDetector(false, Peer.this::noteRefusal));
                }
                pipeline.addLast(new Answers());
              }
            })
        .connect(resolved)
        .addListener((ChannelFuture done) -> connected(done));
  }

  private void connected(ChannelFuture done) {
    if (!done.isSuccess() || closed) {
      if (done.isSuccess()) {
        done.channel().close();
      }
      if (done.cause() != null) {
        diagnose(ConnectionFailures.ofConnect(done.cause()));
      }
      connectFailed();
      return;
    }
    connecting = false;
    var opened =
        new Connection(
            done.channel(),
            new FrameOutput(done.channel()),
            transport.handshake(),
            called,
            new AtomicInteger());
    unansweredGreetings++;
    opened.greet();
    for (Frame frame = waiting.poll(); frame != null; frame = waiting.poll()) {
      opened.write(frame);
    }
    connection = opened;
  }

  private void connectFailed() {
    connecting = false;
    retryAtNanos = transport.clock().monotonicNanos() + RETRY.toNanos();
    waiting.clear();
    failAll(unreachable(), false);
  }

  private void disconnected() {
    connection = null;
    retryAtNanos = transport.clock().monotonicNanos() + RETRY.toNanos();
    String message = "connection to " + address + " was lost";
    if (diagnosis != null) {
      message = "cannot connect to " + address + ": " + diagnosis;
    } else if (unansweredGreetings > 0) {
      message +=
          " "
              + EarlierRelease.HANGS_UP
              + ": it is no RPC port, or the node is stopping. If it is of an older release, give"
              + " --certs on both sides or on neither; this build does not speak format version 1";
    }
    if (unansweredGreetings == UNANSWERED_GREETINGS_BEFORE_WARNING) {
      transport.handshake().warnOnce(message);
    }
    failAll(message, true);
  }

  private void failAll(String message, boolean sent) {
    pending.keySet().forEach(id -> fail(id, message, sent));
  }

  private void fail(long id, String message, boolean sent) {
    Pending call = pending.remove(id);
    if (call != null) {
      call.answer.completeExceptionally(new TransportException(message, sent, refused));
    }
  }

  private void scheduleSweep() {
    if (!sweeping.get() && sweeping.compareAndSet(false, true)) {
      loop.schedule(this::sweep, SWEEP.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /// Ends the calls whose time is over, and forgets those that the caller has cancelled.
  private void sweep() {
    sweeping.set(false);
    long now = transport.clock().monotonicNanos();
    pending.forEach((id, call) -> {
      if (call.deadlineNanos - now <= 0 || call.answer.isCancelled()) {
        String hint = unansweredGreetings > 0 ? ": it is no RPC port, or the node is stuck" : "";
        fail(id, "no answer from " + address + " in time" + hint, true);
      }
    });
    if (!pending.isEmpty()) {
      scheduleSweep();
      Connection open = connection;
      if (open != null && called != 0 && halfOpen.isDue(now, heardNanos)) {
        ping(open, now);
      }
    }
  }

  /// A node answers a ping on whichever connection brings it.
  private void ping(Connection open, long now) {
    call(Channel.WALL_CLOCK, new byte[0], halfOpen.begin(open.unsentBytes()))
        .whenCompleteAsync(
            (_, _) -> {
              boolean onlyElsewhere =
                  open.equals(connection) && !hasHeard(now) && transport.hasHeard(called, now);
              if (halfOpen.end(onlyElsewhere)) {
                transport.handshake().warnOnce("replacing a half-open connection to " + address);
                open.abort();
              }
            },
            loop);
  }

  private final class Answers extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf body) {
      Frame frame = FrameCodec.decode(body);
      unansweredGreetings = 0;
      switch (frame) {
        case Frame.Failure(long id, String error) when id == Handshake.GREETING_ID -> {
          String reason = transport.handshake().explain(error);
          String message = address + " refuses the connection: " + reason;
          noteRefusal(reason);
          transport.handshake().warnOnce(message);
          failAll(message, true);
        }
        case Frame.Reply(long id, byte[] payload) -> {
          Pending call = pending.remove(id);
          if (call != null) {
            call.answer.complete(payload);
          }
        }
        case Frame.Failure(long id, String error) -> fail(id, error, true);
        case Frame.Greeting _, Frame.Call _, Frame.Send _ -> context.close();
      }
    }

    /// Also runs for a part of a large answer.
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      heardNanos = transport.clock().monotonicNanos();
      context.fireChannelReadComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      disconnected();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      noteRefusal(ConnectionFailures.ofTls(cause));
      context.close();
    }
  }
}
