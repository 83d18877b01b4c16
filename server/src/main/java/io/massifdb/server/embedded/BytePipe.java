package io.massifdb.server.embedded;

import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// One direction of an in-process connection: a bounded queue of bytes. As with a socket, an
/// interrupt does not end a wait. Thread-safe.
final class BytePipe {
  private final int capacity;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<ByteBuffer> chunks = new ArrayDeque<>();
  private int size;
  private boolean closed;

  /// The last chunk that is added may exceed `capacity`.
  BytePipe(int capacity) {
    this.capacity = capacity;
  }

  int size() {
    lock.lock();
    try {
      return size;
    } finally {
      lock.unlock();
    }
  }

  boolean isFull() {
    return size() >= capacity;
  }

  /// Never waits. A closed pipe drops the chunk.
  void add(ByteBuffer chunk) {
    lock.lock();
    try {
      if (!closed && chunk.hasRemaining()) {
        size += chunk.remaining();
        chunks.add(chunk);
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  void awaitRoom() throws SocketException {
    lock.lock();
    try {
      while (isFull() && !closed) {
        changed.awaitUninterruptibly();
      }
      if (closed) {
        throw new SocketException("the connection is closed");
      }
    } finally {
      lock.unlock();
    }
  }

  @Nullable ByteBuffer poll() {
    lock.lock();
    try {
      ByteBuffer chunk = chunks.poll();
      if (chunk != null) {
        size -= chunk.remaining();
        changed.signalAll();
      }
      return chunk;
    } finally {
      lock.unlock();
    }
  }

  /// Waits for at least one byte; returns -1 when the pipe is closed and empty.
  ///
  /// @param timeoutMillis 0 for no limit
  int read(byte[] into, int offset, int length, int timeoutMillis) throws SocketTimeoutException {
    lock.lock();
    try {
      awaitBytes(timeoutMillis);
      ByteBuffer chunk = chunks.peek();
      if (chunk == null) {
        return -1;
      }
      int count = Math.min(length, chunk.remaining());
      chunk.get(into, offset, count);
      size -= count;
      if (!chunk.hasRemaining()) {
        chunks.remove();
      }
      return count;
    } finally {
      lock.unlock();
    }
  }

  private void awaitBytes(int timeoutMillis) throws SocketTimeoutException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    boolean interrupted = false;
    try {
      while (chunks.isEmpty() && !closed) {
        long left = deadline - System.nanoTime();
        if (timeoutMillis == 0) {
          changed.awaitUninterruptibly();
        } else if (left <= 0) {
          throw new SocketTimeoutException("Read timed out");
        } else {
          try {
            var _ = changed.awaitNanos(left);
          } catch (InterruptedException _) {
            interrupted = true;
          }
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /// Ends all waits. What the pipe holds can still be read.
  void close() {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
