package io.massifdb.kvapi.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Batches the results of short concurrent tasks, such as the calls to one node or the proposals
/// for one iteration of the Raft loop. A task leaves the bundle when it has added an item, is about
/// to wait, or ends. The last task to leave delivers all items, so an item is delayed only while
/// other tasks compute. Thread-safe; the static methods find the bundle through the calling thread.
public final class Bundle {
  private static final ThreadLocal<@Nullable Bundle> CURRENT = new ThreadLocal<>();

  /// Takes the items of a bundle on any thread, and must neither wait nor throw.
  public interface Destination<T> {
    void deliver(List<T> items);
  }

  private record Share<T>(Destination<T> destination, List<T> items) {
    void deliver() {
      destination.deliver(items);
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Share<?>> shares = new ArrayList<>();
  private final AtomicInteger outstanding;

  /// Exactly `tasks` tasks must call [#enter], and none may wait for another before it does.
  public Bundle(int tasks) {
    outstanding = new AtomicInteger(tasks);
  }

  /// Makes the calling thread one of the tasks, until it leaves or the scope is closed.
  public Work.Scope enter() {
    leave();
    CURRENT.set(this);
    return Bundle::leave;
  }

  public static boolean isEntered() {
    return CURRENT.get() != null;
  }

  /// Adds the item and leaves. Outside of a bundle the item is delivered at once.
  public static <T> void add(Destination<T> destination, T item) {
    Bundle bundle = CURRENT.get();
    if (bundle == null) {
      destination.deliver(List.of(item));
      return;
    }
    bundle.lock.lock();
    try {
      bundle.shareOf(destination).items().add(item);
    } finally {
      bundle.lock.unlock();
    }
    leave();
  }

  /// Lets the other tasks go on without this one. [Work#waiting] calls it.
  public static void leave() {
    Bundle bundle = CURRENT.get();
    if (bundle != null) {
      CURRENT.set(null);
      if (bundle.outstanding.decrementAndGet() == 0) {
        bundle.shares.forEach(Share::deliver);
      }
    }
  }

  @SuppressWarnings("unchecked") // equal destinations take the same type
  private <T> Share<T> shareOf(Destination<T> destination) {
    for (Share<?> share : shares) {
      if (share.destination().equals(destination)) {
        return (Share<T>) share;
      }
    }
    Share<T> share = new Share<>(destination, new ArrayList<>());
    shares.add(share);
    return share;
  }
}
