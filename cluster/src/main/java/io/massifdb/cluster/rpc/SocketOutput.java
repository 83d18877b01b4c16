package io.massifdb.cluster.rpc;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The way out of a connection. Whoever has something to send writes it into the socket itself:
 * waking the event loop to do so costs more than the system call. Who comes while another writes
 * leaves its bytes to that one.
 *
 * <p>The event loop writes what the socket does not take at once, everything until that has left,
 * and everything on a connection with TLS. The order is that of the calls. Thread-safe; never
 * blocks.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports in exceptionCaught and in closing
public final class SocketOutput {
  private static final int BYTES_PER_WRITE = 64 << 10;

  private final Channel channel;
  private final @Nullable SocketChannel socket;
  private final Queue<ByteBuffer> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean writing = new AtomicBoolean();
  private final AtomicInteger leftToLoop = new AtomicInteger();
  private volatile boolean encrypted;

  /** For a connected channel. The event loop writes everything unless it is an NIO socket. */
  public SocketOutput(Channel channel, boolean encrypted) {
    this.channel = channel;
    this.socket =
        channel.unsafe() instanceof AbstractNioChannel.NioUnsafe nio
            ? (SocketChannel) nio.ch()
            : null;
    this.encrypted = encrypted;
  }

  /** From now on everything takes its way through the handlers of the channel. */
  public void encrypt() {
    encrypted = true;
  }

  /** Sends; the only thread that writes may use the bytes again afterwards. */
  public void write(ByteBuffer bytes) {
    add(bytes);
    flush();
  }

  /** Sends with the next {@link #flush} or earlier. */
  void add(ByteBuffer bytes) {
    waiting.add(bytes);
  }

  void flush() {
    // Looked at again after each round: others may have left something to us meanwhile.
    while (!waiting.isEmpty() && writing.compareAndSet(false, true)) {
      try {
        for (ByteBuffer next = waiting.poll(); next != null; next = waiting.poll()) {
          writeNow(joined(next));
        }
      } catch (IOException | RejectedExecutionException _) {
        waiting.clear();
        channel.close();
      } finally {
        writing.set(false);
      }
    }
  }

  /** With what waits behind it, so that small messages share a system call. */
  private ByteBuffer joined(ByteBuffer first) {
    if (waiting.isEmpty() || first.remaining() >= BYTES_PER_WRITE) {
      return first;
    }
    ByteArrayOutputStream together = new ByteArrayOutputStream();
    ByteBuffer next = first;
    while (next != null) {
      together.write(next.array(), next.arrayOffset() + next.position(), next.remaining());
      next = together.size() < BYTES_PER_WRITE ? waiting.poll() : null;
    }
    return ByteBuffer.wrap(together.toByteArray());
  }

  private void writeNow(ByteBuffer bytes) throws IOException {
    boolean taken = !encrypted && leftToLoop.get() == 0;
    int end = bytes.limit();
    while (taken && socket != null && bytes.position() < end) {
      // The JDK keeps a buffer outside of the heap as large as the largest write of each thread.
      bytes.limit(Math.min(end, bytes.position() + BYTES_PER_WRITE));
      socket.write(bytes);
      taken = !bytes.hasRemaining();
    }
    bytes.limit(end);
    if (bytes.hasRemaining()) {
      leaveToLoop(bytes);
    }
  }

  private void leaveToLoop(ByteBuffer bytes) {
    var rest = Unpooled.copiedBuffer(bytes);
    leftToLoop.incrementAndGet();
    channel
        .eventLoop()
        .execute(() -> channel.writeAndFlush(rest).addListener(_ -> leftToLoop.decrementAndGet()));
  }
}
