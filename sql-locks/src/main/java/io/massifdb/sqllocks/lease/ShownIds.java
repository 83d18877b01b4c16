package io.massifdb.sqllocks.lease;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Remembers the transaction ids that this node has shown to SQL, and when their transactions ended
/// (ADR 0177). Only such an id can be in a row. Thread-safe.
public final class ShownIds {
  /// How many ended transactions are remembered.
  public static final int ENDED_MAX = 50_000;

  /// How long a question waits for the commits that are under way.
  private static final Duration COMMIT_WAIT = Duration.ofMillis(200);

  /// When nodes answer differently, the later constant is right. Messages hold the name.
  public enum Status {
    UNKNOWN,
    RUNNING,
    COMMITTED,
    ABORTED
  }

  /// @param at the transaction's writes are visible from here on, or never
  /// @param latest the highest `at` of this entry and all earlier ones
  private record Ended(long id, Status status, Timestamp at, Timestamp latest) {}

  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final NavigableSet<Long> running = new TreeSet<>();
  private final NavigableMap<Long, CompletableFuture<Void>> committing = new TreeMap<>();
  private final Deque<Ended> ended = new ArrayDeque<>();

  /// A snapshot may have counted all further ids up to this as ended, so none of them is shown.
  private Timestamp floor = Timestamp.ZERO;

  /// What ended up to here is forgotten, or was known only to the node's previous process.
  private Timestamp knownSince = Timestamp.MAX;

  private Timestamp leasedUntil = Timestamp.ZERO;

  public ShownIds(Clock clock) {
    this.clock = clock;
  }

  /// Must be called before any transaction uses a lease that the node has written.
  ///
  /// @param written a timestamp that was drawn after the write
  /// @param afterGap whether the node was without a lease, and so has missed questions
  public void leased(Timestamp written, Timestamp until, boolean afterGap) {
    locked(() -> {
      floor = afterGap ? Timestamp.max(floor, written) : floor;
      knownSince = knownSince.equals(Timestamp.MAX) ? written : knownSince;
      leasedUntil = until;
    });
  }

  public void leaseGivenBack() {
    locked(() -> leasedUntil = Timestamp.ZERO);
  }

  /// Registers the id as running. Returns false if the transaction must take a later one.
  public boolean tryShow(Timestamp id) {
    return computed(() -> id.isAfter(floor) && running.add(id.value()));
  }

  public void beginCommit(long id) {
    locked(() -> {
      var _ = committing.put(id, new CompletableFuture<>());
    });
  }

  /// @param at the timestamp of the commit or a later one; zero if nothing was written
  public void end(long id, Status status, Timestamp at) {
    CompletableFuture<Void> commit =
        this.<@Nullable CompletableFuture<Void>>computed(() -> {
          running.remove(id);
          Timestamp latest = ended.isEmpty() ? at : Timestamp.max(at, ended.getLast().latest());
          ended.add(new Ended(id, status, at, latest));
          if (ended.size() > ENDED_MAX) {
            knownSince = Timestamp.max(knownSince, ended.removeFirst().at());
          }
          return committing.remove(id);
        });
    if (commit != null) {
      commit.complete(null);
    }
  }

  /// Takes over the memory of an ended prepared transaction from its entry in the list. Returns
  /// false if the entry must stay, because snapshots would not ask this node.
  public boolean takeOver(long id, Timestamp now) {
    end(id, Status.UNKNOWN, now);
    return computed(() -> now.isBefore(leasedUntil));
  }

  /// Returns the ids below the snapshot whose transactions it does not see as ended, or null if the
  /// node cannot tell. From now on the node shows no further id up to the snapshot.
  public @Nullable List<Long> runningAt(Timestamp snapshot) {
    awaitCommits(snapshot);
    return this.<@Nullable List<Long>>computed(() -> {
      floor = Timestamp.max(floor, snapshot);
      if (snapshot.isBefore(knownSince)) {
        return null;
      }
      List<Long> ids = new ArrayList<>(running.headSet(snapshot.value()));
      for (Ended each : ended.reversed()) {
        if (!each.latest().isAfter(snapshot)) {
          break;
        }
        if (each.at().isAfter(snapshot) && each.id() < snapshot.value()) {
          ids.add(each.id());
        }
      }
      return ids;
    });
  }

  /// The snapshot may see the rows of a commit whose answer has not reached this node yet.
  private void awaitCommits(Timestamp snapshot) {
    CompletableFuture<?>[] commits =
        computed(() ->
            committing.headMap(snapshot.value()).values().toArray(CompletableFuture<?>[]::new));
    try {
      if (commits.length > 0) {
        var _ = clock.await(CompletableFuture.allOf(commits), COMMIT_WAIT);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  public Status status(long id) {
    return computed(() ->
        running.contains(id)
            ? Status.RUNNING
            : ended.stream()
                .filter(it -> it.id() == id)
                .map(Ended::status)
                .max(Comparator.naturalOrder())
                .orElse(Status.UNKNOWN));
  }

  private void locked(Runnable change) {
    lock.lock();
    try {
      change.run();
    } finally {
      lock.unlock();
    }
  }

  private <T extends @Nullable Object> T computed(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
