package io.massifdb.shell.output;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A status line on the terminal while a statement takes long. It is erased before anything else is
/// written. Thread safe.
public final class Progress implements AutoCloseable {
  private static final Duration QUIET_TIME = Duration.ofSeconds(1);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final int LENGTH_MAX = 79;

  private final @Nullable PrintWriter terminal;
  private final Thread ticker =
      Thread.ofPlatform().daemon().name("massif-progress").unstarted(this::tick);
  private @Nullable Supplier<String> detail;
  private long startNanos;
  private int shown;

  /// Without a terminal nothing is shown.
  public Progress(@Nullable PrintWriter terminal) {
    this.terminal = terminal;
    if (terminal != null) {
      ticker.start();
    }
  }

  /// `howFar` is asked from another thread and must not wait; it may answer nothing.
  public synchronized void start(Supplier<String> howFar) {
    detail = howFar;
    startNanos = System.nanoTime();
  }

  public synchronized void stop() {
    detail = null;
    erase();
  }

  /// Writes to the terminal while the line is away.
  synchronized void around(Runnable writing) {
    erase();
    writing.run();
  }

  /// Writes to the terminal if a statement is running, so that no result or pager is on it.
  public synchronized void ifRunning(Runnable writing) {
    if (detail != null) {
      around(writing);
    }
  }

  private void tick() {
    try {
      while (true) {
        Thread.sleep(TICK);
        draw();
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  private synchronized void draw() {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    if (terminal != null && detail != null && elapsed.compareTo(QUIET_TIME) >= 0) {
      String howFar = detail.get();
      String text =
          "Running for "
              + elapsed.toSeconds()
              + " s"
              + (howFar.isEmpty() ? "" : ": " + howFar)
              + " (Ctrl-C cancels)";
      String line = text.substring(0, Math.min(text.length(), LENGTH_MAX));
      terminal.print("\r" + DisplayWidth.padRight(line, shown));
      terminal.flush();
      shown = Math.max(shown, DisplayWidth.of(line));
    }
  }

  private void erase() {
    if (terminal != null && shown > 0) {
      terminal.print("\r" + " ".repeat(shown) + "\r");
      terminal.flush();
      shown = 0;
    }
  }

  @Override
  public void close() {
    stop();
    ticker.interrupt();
  }
}
