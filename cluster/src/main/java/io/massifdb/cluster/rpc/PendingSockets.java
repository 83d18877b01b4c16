package io.massifdb.cluster.rpc;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Limits the number and lifetime of a listener's sockets that have not logged in.
///
/// At the limit it closes the oldest socket, silent ones first, so that idle sockets cannot keep
/// clients out. While all sockets are too young to close, it stops accepting, so a burst of real
/// clients waits in the backlog and none is dropped.
@SuppressWarnings("FutureReturnValueIgnored") // closing a channel reports to nobody
public final class PendingSockets extends ChannelInboundHandlerAdapter {
  private static final AttributeKey<PendingSockets> OWNER =
      AttributeKey.valueOf(PendingSockets.class, "owner");
  private static final long SILENT_GRACE_NANOS = Duration.ofMillis(250).toNanos();
  private static final long TALKING_GRACE_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long SWEEP_MILLIS = 20;

  private final int limit;
  private final long timeoutNanos;
  private final ReentrantLock lock = new ReentrantLock();

  /// Each with the time of its accept, oldest first.
  private final SequencedMap<Channel, Long> pending = new LinkedHashMap<>();

  /// Those of [#pending] that have not sent a byte.
  private final SequencedMap<Channel, Long> silent = new LinkedHashMap<>();

  /// Confined to the listener's event loop.
  private boolean sweepDue;

  public PendingSockets(int limit, Duration timeout) {
    this.limit = limit;
    this.timeoutNanos = timeout.toNanos();
  }

  /// Exempts the channel from the limits. Thread-safe.
  public static void loggedIn(Channel channel) {
    PendingSockets owner = channel.attr(OWNER).get();
    if (owner != null) {
      owner.forget(channel);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext listener, Object message) {
    Channel accepted = (Channel) message;
    accepted.attr(OWNER).set(this);
    accepted.pipeline().addFirst(new FirstBytes());
    lock.lock();
    try {
      long now = System.nanoTime();
      pending.put(accepted, now);
      silent.put(accepted, now);
    } finally {
      lock.unlock();
    }
    listener.fireChannelRead(accepted);
    accepted.closeFuture().addListener(_ -> forget(accepted));
    sweep(listener);
  }

  private void sweep(ChannelHandlerContext listener) {
    boolean full;
    boolean empty;
    lock.lock();
    try {
      closeOldest(pending, timeoutNanos, 1);
      closeOldest(silent, SILENT_GRACE_NANOS, limit);
      // Young silent sockets will soon make room; a login under way is worth more than they are.
      if (silent.size() < limit / 2) {
        closeOldest(pending, TALKING_GRACE_NANOS, limit);
      }
      full = pending.size() >= limit;
      empty = pending.isEmpty();
    } finally {
      lock.unlock();
    }
    listener.channel().config().setAutoRead(!full);
    if (!empty && !sweepDue) {
      sweepDue = true;
      Runnable again =
          () -> {
            sweepDue = false;
            sweep(listener);
          };
      listener.executor().schedule(again, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /// Closes candidates of at least that age while `count` or more sockets are pending.
  private void closeOldest(SequencedMap<Channel, Long> candidates, long ageNanos, int count) {
    long now = System.nanoTime();
    while (pending.size() >= count && !candidates.isEmpty()) {
      Map.Entry<Channel, Long> oldest = candidates.firstEntry();
      if (now - oldest.getValue() < ageNanos) {
        return;
      }
      forget(oldest.getKey());
      oldest.getKey().close();
    }
  }

  private void forget(Channel channel) {
    lock.lock();
    try {
      pending.remove(channel);
      silent.remove(channel);
    } finally {
      lock.unlock();
    }
  }

  private final class FirstBytes extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      lock.lock();
      try {
        silent.remove(context.channel());
      } finally {
        lock.unlock();
      }
      context.fireChannelRead(message);
      if (!context.isRemoved()) {
        context.pipeline().remove(this);
      }
    }
  }
}
