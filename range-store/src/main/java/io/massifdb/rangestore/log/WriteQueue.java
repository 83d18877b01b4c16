package io.massifdb.rangestore.log;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The writes that wait for the log writer. Any thread adds, and the writer takes all at once. The
/// queue has its own lock, so that appenders never wait for a thread that reads the log from disk.
///
/// The writer does not wait for more writes, although about half of the appenders that it has just
/// served narrowly miss the next sync. Yielding until they return doubled the batch size but slowed
/// everything, because a busy machine gives the processor back only after milliseconds.
final class WriteQueue {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition work = lock.newCondition();
  private List<LogWrite> waiting = new ArrayList<>();
  private boolean urgent;
  private boolean closed;

  void add(LogWrite write) {
    add(List.of(write));
  }

  /// Ignored when the queue is closed.
  void add(List<LogWrite> writes) {
    boolean hurry = false;
    for (LogWrite write : writes) {
      hurry |= write.urgent();
    }
    lock.lock();
    try {
      if (closed) {
        return;
      }
      waiting.addAll(writes);
      if (hurry && !urgent) {
        urgent = true;
        work.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Waits for an urgent write and returns all queued writes. After the queue is closed, returns
  /// what is left, and then an empty list.
  List<LogWrite> take() {
    lock.lock();
    try {
      while (!urgent && !closed) {
        work.awaitUninterruptibly();
      }
      urgent = false;
      List<LogWrite> taken = waiting;
      waiting = new ArrayList<>();
      return taken;
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      closed = true;
      work.signal();
    } finally {
      lock.unlock();
    }
  }
}
