package io.massifdb.rangestore.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A work queue for one reader thread, which takes all items at once. Posting never blocks, and
/// unparks the reader only if no earlier post has. Work that is not urgent waits until the reader
/// wakes for another reason.
final class Mailbox {
  /// A node of the stack of posts, newest first.
  ///
  /// @param work null marks the mailbox as closed
  /// @param wakes this post or an earlier one wakes the reader
  private record Post(@Nullable Runnable work, @Nullable Post before, boolean wakes) {
    boolean isClosed() {
      return work == null;
    }
  }

  private static final Post CLOSED = new Post(null, null, true);

  private final AtomicReference<@Nullable Post> latest = new AtomicReference<>();
  private volatile @Nullable Thread reader;

  /// Returns false if the mailbox is closed, in which case the work never runs.
  boolean post(Runnable work) {
    return post(work, true);
  }

  /// Posts without waking the reader. The caller must know that something else wakes it in time.
  boolean postForLater(Runnable work) {
    return post(work, false);
  }

  private boolean post(Runnable work, boolean wakes) {
    while (true) {
      Post before = latest.get();
      if (before != null && before.isClosed()) {
        return false;
      }
      if (push(before, work, wakes)) {
        return true;
      }
    }
  }

  private boolean push(@Nullable Post before, @Nullable Runnable work, boolean wakes) {
    boolean awake = before != null && before.wakes;
    if (!latest.compareAndSet(before, new Post(work, before, wakes || awake))) {
      return false;
    }
    if (wakes && !awake) {
      LockSupport.unpark(reader);
    }
    return true;
  }

  /// Waits for work and returns all of it. Returns an empty list once the mailbox is closed and
  /// drained.
  List<Runnable> take() {
    // set before the check, so that later posts can unpark this thread
    reader = Thread.currentThread();
    boolean interrupted = false;
    Post taken = latest.get();
    while (taken == null
        || !taken.wakes
        || !latest.compareAndSet(taken, taken.isClosed() ? CLOSED : null)) {
      if (taken == null || !taken.wakes) {
        LockSupport.park(this);
        interrupted |= Thread.interrupted(); // otherwise park would return at once
      }
      taken = latest.get();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return inOrder(taken);
  }

  private static List<Runnable> inOrder(Post last) {
    List<Runnable> work = new ArrayList<>();
    for (Post post = last; post != null; post = post.before) {
      if (post.work != null) {
        work.add(post.work);
      }
    }
    return work.reversed();
  }

  void close() {
    while (true) {
      Post before = latest.get();
      if ((before != null && before.isClosed()) || push(before, null, true)) {
        return;
      }
    }
  }
}
