package io.massifdb.cluster.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Sends the frames of a connection in the order of the calls. The frames of one turn of the event
/// loop share a pooled buffer, a TLS record and a system call. Thread-safe; never blocks.
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class FrameOutput {
  private static final int SHARED_BUFFER_BYTES = 16 << 10;

  private final Channel channel;
  private final Queue<ByteBuffer> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean flushDue = new AtomicBoolean();
  private final Runnable flush = this::flush;

  FrameOutput(Channel channel) {
    this.channel = channel;
  }

  void write(Frame frame) {
    waiting.add(FrameCodec.encode(frame));
    if (flushDue.compareAndSet(false, true)) {
      try {
        channel.eventLoop().execute(flush);
      } catch (RejectedExecutionException _) {
        // The loop has ended, and has closed the channel.
        waiting.clear();
        flushDue.set(false);
      }
    }
  }

  private void flush() {
    flushDue.set(false);
    for (ByteBuffer next = waiting.poll(); next != null; next = waiting.poll()) {
      channel.write(
          next.remaining() > SHARED_BUFFER_BYTES ? Unpooled.wrappedBuffer(next) : joined(next));
    }
    channel.flush();
  }

  private ByteBuf joined(ByteBuffer first) {
    ByteBuf together = channel.alloc().ioBuffer(first.remaining()).writeBytes(first);
    for (ByteBuffer next = waiting.peek();
        next != null && together.readableBytes() + next.remaining() <= SHARED_BUFFER_BYTES;
        next = waiting.peek()) {
      together.writeBytes(waiting.remove());
    }
    return together;
  }
}
