package io.massifdb.shell.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.output.Progress;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.jline.reader.LineReader;

/// Takes the place of `System.err` while the console runs, for a server in the same process. Its
/// lines appear above the prompt or the status line, and wait while a result, a pager or another
/// program has the screen. Those who write never wait for the terminal. Thread-safe.
final class BackgroundLines extends OutputStream {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final int HELD_BYTES_MAX = 1 << 20;

  private final List<LineReader> readers;
  private final Progress progress;
  private final PrintStream original = System.err;
  private final Thread printer =
      Thread.ofPlatform().daemon().name("log-lines").unstarted(this::run);
  private final ByteArrayOutputStream held = new ByteArrayOutputStream();
  private long droppedBytes;
  private volatile boolean closed;

  private BackgroundLines(List<LineReader> readers, Progress progress) {
    this.readers = readers;
    this.progress = progress;
  }

  static BackgroundLines install(List<LineReader> readers, Progress progress) {
    BackgroundLines lines = new BackgroundLines(readers, progress);
    System.setErr(new PrintStream(lines, false, UTF_8));
    lines.printer.start();
    return lines;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (closed) {
      original.write(bytes, offset, length);
    } else if (held.size() < HELD_BYTES_MAX) {
      held.write(bytes, offset, length);
    } else {
      droppedBytes += length;
    }
  }

  private void run() {
    try {
      while (!closed) {
        if (hasText()) {
          readers.stream().filter(LineReader::isReading).findFirst().ifPresent(this::printAbove);
          progress.ifRunning(() -> original.print(take()));
        }
        Thread.sleep(TICK);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean hasText() {
    return held.size() > 0;
  }

  private void printAbove(LineReader reader) {
    String lines = take();
    if (!lines.isEmpty()) {
      reader.printAbove(lines);
    }
  }

  /// Returns the whole lines, and keeps the beginning of the next one.
  private synchronized String take() {
    byte[] bytes = held.toByteArray();
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] != '\n' && droppedBytes == 0) {
      end--;
    }
    held.reset();
    held.write(bytes, end, bytes.length - end);
    String lines = new String(bytes, 0, end, UTF_8);
    if (droppedBytes > 0) {
      lines =
          lines.stripTrailing() + "\n(" + droppedBytes + " more bytes of the log were dropped)\n";
      droppedBytes = 0;
    }
    return lines;
  }

  @Override
  public synchronized void close() {
    closed = true;
    System.setErr(original);
    original.print(take());
    original.writeBytes(held.toByteArray());
    held.reset();
  }
}
