package io.massifdb.server.seam.inline;

import io.massifdb.server.seam.NodeFailure;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ManualIoEventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An event loop on a virtual thread, which lets its guests run before it waits for sockets.
final class InlineLoop extends ManualIoEventLoop {
  private static final Logger LOG = LoggerFactory.getLogger(InlineLoop.class);

  /// Bounds the time between two looks at the sockets when other threads keep adding writes.
  private static final long TASKS_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long UNTIL_WOKEN = 0;

  private final Carrier carrier;
  private final Watchdog watchdog;

  InlineLoop(IoEventLoopGroup group, IoHandlerFactory io, Executor threads, Watchdog watchdog) {
    super(group, null, io);
    this.watchdog = watchdog;
    this.carrier = new Carrier(threads, watchdog, this::wakeup);
    watchdog.add(carrier);
  }

  void start(NodeFailure failure) {
    Thread thread =
        JdkThreads.virtualOn(carrier::submitLoop)
            .name("sockets")
            .unstarted(
                failure.guard(() -> FastThreadLocalThread.runWithFastThreadLocal(this::takeTurns)));
    setOwningThread(thread);
    thread.start();
    carrier.start();
  }

  Carrier carrier() {
    return carrier;
  }

  @Override
  protected boolean canBlock() {
    return !carrier.hasReadySteps();
  }

  private void takeTurns() {
    while (!isTerminated()) {
      try {
        takeTurn();
      } catch (RuntimeException | Error e) {
        LOG.error("a turn of an event loop failed", e);
      }
    }
    carrier.end();
    watchdog.alert();
  }

  @SuppressWarnings("ThreadPriorityCheck") // the carrier is ours, and runs the guests next
  private void takeTurn() {
    var _ = run(UNTIL_WOKEN, TASKS_NANOS);
    if (carrier.hasReadySteps()) {
      Thread.yield();
      // Send the guests' writes without polling the sockets again.
      var _ = runNonBlockingTasks(TASKS_NANOS);
    }
  }
}
