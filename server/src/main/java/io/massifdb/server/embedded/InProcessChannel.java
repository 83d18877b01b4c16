package io.massifdb.server.embedded;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/// The server's end of a connection inside this process; [InProcessSocket] is the client's. Unlike
/// Netty's local transport it has back-pressure, so COPY needs bounded memory in both directions.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports in exceptionCaught and in closing
final class InProcessChannel extends AbstractChannel {
  static final int CHUNK_BYTES = 64 << 10;

  /// As much as TCP buffers on loopback: PgJDBC sends a batch before it reads the answers.
  static final int BUFFER_BYTES = 4 << 20;

  private static final AtomicLong LAST_ID = new AtomicLong();
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);
  private static final SocketAddress ADDRESS =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final BytePipe toServer = new BytePipe(BUFFER_BYTES);
  private final BytePipe toClient = new BytePipe(BUFFER_BYTES);
  private volatile boolean open = true;

  /// The server has more to write than the pipe took.
  private volatile boolean stalled;

  /// No bytes pass, and the server does not learn that the client has closed.
  private volatile boolean held;

  private volatile boolean clientClosed;

  InProcessChannel() {
    super(null, new Id(LAST_ID.incrementAndGet()));
  }

  /// Netty's own ids are slow to initialise, because they include the machine's address.
  private record Id(long number) implements ChannelId {
    @Override
    public String asShortText() {
      return asLongText();
    }

    @Override
    public String asLongText() {
      return "embedded-" + number;
    }

    @Override
    public int compareTo(ChannelId other) {
      return asLongText().compareTo(other.asLongText());
    }
  }

  // ---- faults

  void hold(boolean hold) {
    held = hold;
    if (!hold) {
      onLoop(() -> {
        flush();
        catchUp();
      });
    }
  }

  /// Breaks the connection; what the server has not taken yet is lost.
  void sever() {
    closePipes();
    onLoop(this::close);
  }

  // ---- the client's side

  void clientWrite(byte[] bytes, int offset, int length) throws IOException {
    int end = offset + length;
    for (int from = offset; from < end; ) {
      int to = from + Math.min(CHUNK_BYTES, end - from);
      toServer.awaitRoom();
      toServer.add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, to)));
      onLoop(() -> deliver(false));
      from = to;
    }
  }

  int clientRead(byte[] into, int offset, int length, int timeoutMillis) throws IOException {
    int count = toClient.read(into, offset, length, timeoutMillis);
    if (stalled && !toClient.isFull()) {
      stalled = false;
      onLoop(this::flush);
    }
    return count;
  }

  int clientAvailable() {
    return toClient.size();
  }

  void clientClose() {
    closePipes();
    clientClosed = true;
    onLoop(this::catchUp);
  }

  private void onLoop(Runnable step) {
    try {
      eventLoop().execute(step);
    } catch (RejectedExecutionException _) {
      // The server has stopped.
      closePipes();
    }
  }

  private void closePipes() {
    toServer.close();
    toClient.close();
  }

  // ---- the event loop's side

  private void catchUp() {
    boolean last = clientClosed;
    if (!held) {
      deliver(last);
      if (last) {
        close();
      }
    }
  }

  private void deliver(boolean all) {
    while (open && !held && (all || config.isAutoRead())) {
      ByteBuffer chunk = toServer.poll();
      if (chunk == null) {
        return;
      }
      pipeline().fireChannelRead(Unpooled.wrappedBuffer(chunk));
    }
  }

  @Override
  protected void doBeginRead() {
    deliver(false);
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer pending) {
    while (!held && pending.current() instanceof ByteBuf bytes) {
      if (toClient.isFull()) {
        stalled = true;
        // The client may have made room before it could see the flag.
        if (toClient.isFull()) {
          return;
        }
      }
      toClient.add(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes)));
      pending.remove();
    }
  }

  @Override
  protected void doClose() {
    open = false;
    closePipes();
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doBind(SocketAddress address) {
    throw new UnsupportedOperationException("an in-process channel has no address");
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        promise.setFailure(new UnsupportedOperationException("already connected"));
      }
    };
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected SocketAddress localAddress0() {
    return ADDRESS;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return ADDRESS;
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }
}
