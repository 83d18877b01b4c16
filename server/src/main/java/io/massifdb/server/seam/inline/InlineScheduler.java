package io.massifdb.server.seam.inline;

import io.massifdb.cluster.rpc.EventLoops;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/// The event loops of a node, and the scheduler that runs short work on their threads. Its threads
/// end after the loops were closed. Thread-safe.
public final class InlineScheduler extends VirtualThreadScheduler {
  /// `-Dmassif.inline=false` makes a node hand all work to other threads.
  private static final String SWITCH = "massif.inline";

  /// The other half is for long statements, the log and the storage engine.
  private static final int PROCESSORS_PER_LOOP = 2;

  private final Executor threads = Executors.newCachedThreadPool(Carrier.Driver::new);
  private final List<InlineLoop> started = new ArrayList<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final EventLoops loops;

  InlineScheduler(int count) {
    Watchdog watchdog = new Watchdog();
    var group =
        new MultiThreadIoEventLoopGroup(count, threads, EpollIoHandler.newFactory()) {
          @Override
          protected IoEventLoop newChild(Executor threads, IoHandlerFactory io, Object... unused) {
            InlineLoop loop = new InlineLoop(this, io, threads, watchdog);
            started.add(loop);
            return loop;
          }
        };
    started.forEach(loop -> loop.start(failure()));
    watchdog.start();
    this.loops = new EventLoops(group, EpollServerSocketChannel::new, EpollSocketChannel::new);
  }

  /// Why this JVM cannot or shall not run work inline; empty if it can.
  public static Optional<String> obstacle() {
    if ("false".equals(System.getProperty(SWITCH))) {
      return Optional.of(SWITCH + " is false");
    }
    if (!JdkThreads.isAvailable()) {
      return Optional.of("this JVM does not let virtual threads choose their executor");
    }
    // On a virtual thread the JDK's selector hands its wait to yet another thread.
    return Epoll.isAvailable()
        ? Optional.empty()
        : Optional.of("epoll is not available: " + Epoll.unavailabilityCause());
  }

  /// Needs a JVM without an [#obstacle].
  public static InlineScheduler start() {
    int processors = Runtime.getRuntime().availableProcessors();
    return new InlineScheduler(Math.ceilDiv(processors, PROCESSORS_PER_LOOP));
  }

  public EventLoops loops() {
    return loops;
  }

  /// Names the pool, since a virtual thread would inherit the executor of the one that makes it.
  @Override
  public Task spawn(String name, Runnable body) {
    return start(JdkThreads.virtualOn(JdkThreads.defaultPool()), name, body);
  }

  @Override
  public Task spawnShort(String name, Runnable body) {
    Carrier current = Carrier.current();
    Guest guest = new Guest(current == null ? next() : current, JdkThreads.defaultPool());
    return start(JdkThreads.virtualOn(guest), name, body);
  }

  /// Its long steps get a platform thread, so that it never queues behind statements.
  @Override
  public Task spawnShortLoop(String name, Runnable body) {
    return start(JdkThreads.virtualOn(new Guest(next(), threads)), name, body);
  }

  private Carrier next() {
    return started.get(Math.floorMod(turn.getAndIncrement(), started.size())).carrier();
  }
}
