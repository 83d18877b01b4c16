package io.massifdb.sqlengine.state.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Appends to `audit.log`. A full file becomes `audit.log.1`, older files move up, and the oldest
/// is dropped. A failing disk costs events but does not stop the node.
public final class RotatingAuditLog implements AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger(RotatingAuditLog.class);
  private static final String NAME = "audit.log";
  private static final int FILES = 8;

  private final Disk disk;
  private final Clock clock;
  private final long fileBytesMax;
  private final ReentrantLock lock = new ReentrantLock();
  private Disk.@Nullable AppendFile file;
  private long size;
  private boolean closed;
  private boolean failing;
  private final AtomicLong lost = new AtomicLong();

  /// @param bytesMax the size limit for all files together
  /// @throws IOException if the log cannot be opened for writing
  public RotatingAuditLog(Disk disk, Clock clock, long bytesMax) throws IOException {
    this.disk = disk;
    this.clock = clock;
    this.fileBytesMax = bytesMax / FILES;
    var _ = open();
  }

  @Override
  public void record(AuditEvent event) {
    // A pending interrupt would close the file instead of writing to it.
    boolean interrupted = Thread.interrupted();
    lock.lock();
    try {
      if (!closed) {
        append(event.line(clock.wallMillis()).getBytes(UTF_8));
        failing = false;
      }
    } catch (IOException e) {
      lost.incrementAndGet();
      if (!failing) {
        LOG.error("the audit log cannot be written and loses events: {}", e.toString());
      }
      failing = true;
      closeFile();
    } finally {
      lock.unlock();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  public long lostEvents() {
    return lost.get();
  }

  private void append(byte[] line) throws IOException {
    Disk.AppendFile current = open();
    if (size > 0 && size + line.length > fileBytesMax) {
      rotate();
      current = open();
    }
    current.write(size, ByteBuffer.wrap(line));
    size += line.length;
  }

  private Disk.AppendFile open() throws IOException {
    Disk.AppendFile current = file;
    if (current != null) {
      return current;
    }
    current = disk.exists(NAME) ? disk.open(NAME) : disk.create(NAME, 0);
    file = current;
    size = disk.size(NAME);
    if (size > 0 && current.read(size - 1, 1)[0] != '\n') {
      // A crash or a full disk tore the last line; the next one must not join it.
      current.write(size++, ByteBuffer.wrap(new byte[] {'\n'}));
    }
    return current;
  }

  private void rotate() throws IOException {
    closeFile();
    for (int age = FILES - 1; age > 0; age--) {
      String newer = age == 1 ? NAME : NAME + "." + (age - 1);
      if (disk.exists(newer)) {
        disk.rename(newer, NAME + "." + age);
      }
    }
  }

  private void closeFile() {
    try (Disk.AppendFile current = file) {
      file = null;
      if (current != null) {
        current.sync();
      }
    } catch (IOException e) {
      LOG.debug("the audit log was not synced", e);
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      closeFile();
    } finally {
      lock.unlock();
    }
  }
}
