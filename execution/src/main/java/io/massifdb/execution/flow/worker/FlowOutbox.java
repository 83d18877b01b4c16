package io.massifdb.execution.flow.worker;

import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The rows of a flow that wait to be pulled, and its credit. Thread-safe; only [#add] blocks.
final class FlowOutbox {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition taken = lock.newCondition();
  private final int creditBytes;
  private final List<byte[]> batches = new ArrayList<>();
  private long bytes;
  private int frames;
  private @Nullable CompletableFuture<FlowFrame> pull;

  /// The last frame, without its rows; null while more rows may come.
  private @Nullable FlowFrame end;

  private boolean failed;

  FlowOutbox(int creditBytes) {
    this.creditBytes = creditBytes;
  }

  /// Returns when there is credit for another batch, or the flow has failed.
  void add(byte[] batch) {
    lock.lock();
    try {
      put(batch);
      while (bytes >= creditBytes && !failed) {
        try (var _ = Work.waiting()) {
          taken.awaitUninterruptibly();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// Like [#add] but never blocks. The caller has checked [#hasCredit].
  void put(byte[] batch) {
    change(
        () -> {
          if (!failed) {
            batches.add(batch);
            bytes += batch.length;
          }
        },
        false);
  }

  boolean hasCredit() {
    lock.lock();
    try {
      return failed || bytes < creditBytes;
    } finally {
      lock.unlock();
    }
  }

  /// Answers a waiting pull if there are rows. Returns true if a pull is still waiting for its
  /// first row.
  boolean hasStarvedPull() {
    lock.lock();
    try {
      answer(!batches.isEmpty());
      return pull != null;
    } finally {
      lock.unlock();
    }
  }

  void finish(List<FlowFrame.StageStats> efforts, long lockWaitNanos) {
    change(() -> end = new FlowFrame(List.of(), true, efforts, lockWaitNanos), false);
  }

  /// This and every later pull fails.
  void fail() {
    change(
        () -> {
          failed = true;
          batches.clear();
          taken.signalAll();
        },
        false);
  }

  /// Answers a waiting pull with the rows so far, if any.
  void flush() {
    change(() -> {}, true);
  }

  /// The future completes when the credit is used up, at the end, or on [#flush]. A pull out of
  /// sequence means that a frame was lost or a message duplicated, and fails the flow.
  CompletableFuture<FlowFrame> pull(int frame) {
    CompletableFuture<FlowFrame> answer = new CompletableFuture<>();
    change(
        () -> {
          if (frame != frames || pull != null) {
            fail();
          }
          pull = answer;
        },
        false);
    return answer;
  }

  private void change(Runnable change, boolean atOnce) {
    lock.lock();
    try {
      change.run();
      answer(atOnce);
    } finally {
      lock.unlock();
    }
  }

  private void answer(boolean atOnce) {
    CompletableFuture<FlowFrame> waiting = pull;
    if (waiting == null || !(atOnce || failed || end != null || bytes >= creditBytes)) {
      return;
    }
    pull = null;
    if (failed) {
      waiting.cancel(false);
      return;
    }
    List<byte[]> rows = List.copyOf(batches);
    batches.clear();
    bytes = 0;
    frames++;
    taken.signalAll();
    waiting.complete(
        end == null
            ? new FlowFrame(rows, false, List.of(), 0)
            : new FlowFrame(rows, true, end.efforts(), end.lockWaitNanos()));
  }
}
