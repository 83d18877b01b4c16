package io.massifdb.expression.memory;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Protects part of the heap from values that no [MemoryAccount] tracks, such as function results
/// and the current batch. An exhausted heap fails whichever thread allocates next, possibly one
/// that the node depends on. So code that allocates something large checks here first, and fails
/// instead.
///
/// The check counts memory that survived a garbage collection, and runs a collection before it
/// refuses.
public final class Headroom {
  /// Smaller requests do not trigger a heap check of their own.
  private static final int LARGE_BYTES = 256 << 10;

  /// The assumed size of a small object and its reference.
  private static final int OBJECT_BYTES = 64;

  private static final int OBJECTS_PER_LOOK = LARGE_BYTES / OBJECT_BYTES;
  private static final int EFFECTS_PER_LOOK = 128;
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final long RESERVE_BYTES = Math.min(HEAP_BYTES / 5, 256L << 20);

  /// Requests of at least this size are counted towards a heap check, because a batch or a
  /// recursion makes thousands.
  private static final int MEDIUM_BYTES = 32 << 10;

  private static final AtomicInteger MEDIUM_REQUESTS = new AtomicInteger();

  private Headroom() {}

  /// Call this before allocating `bytes`.
  ///
  /// @throws SqlException 53200 if the heap has no room
  public static void require(long bytes) {
    if (bytes >= LARGE_BYTES
        || (bytes >= MEDIUM_BYTES
            && MEDIUM_REQUESTS.incrementAndGet() % (LARGE_BYTES / MEDIUM_BYTES) == 0)) {
      checkHeap(bytes);
    }
  }

  private static void checkHeap(long bytes) {
    if (bytes + RESERVE_BYTES <= free()) {
      return;
    }
    if (bytes + RESERVE_BYTES <= HEAP_BYTES) {
      System.gc();
    }
    // With a margin, or a query just below the limit would cause one collection after the other.
    if (bytes + RESERVE_BYTES * 3 / 2 > free()) {
      throw new SqlException(SqlState.OUT_OF_MEMORY, "out of memory")
          .withDetail("The values of the query do not fit into the memory of the node.");
    }
  }

  /// Call this for each of many small objects. It also counts as a [LongLoop] iteration.
  ///
  /// @param count the objects so far, in a list that grows by copying
  public static void requireNext(int count) {
    LongLoop.turn(count);
    if (count % OBJECTS_PER_LOOK == OBJECTS_PER_LOOK - 1) {
      require(LARGE_BYTES + (long) Long.BYTES * count);
    }
  }

  /// For each step of a computation that keeps small objects, such as parsing and planning.
  ///
  /// @param steps how many there were so far
  public static void requireForStep(int steps) {
    if ((steps + 1) % OBJECTS_PER_LOOK == 0) {
      require(LARGE_BYTES);
    }
  }

  /// For each step that may leave something in the session, such as a setting or a prepared
  /// statement.
  ///
  /// @param steps how many there were so far
  public static void requireForEffect(int steps) {
    if ((steps + 1) % EFFECTS_PER_LOOK == 0) {
      checkHeap(LARGE_BYTES);
    }
  }

  public static void requireObjects(int count) {
    require((long) OBJECT_BYTES * count);
  }

  private static long free() {
    long survived = 0;
    long capacity = 0;
    for (MemoryPoolMXBean pool : Survivors.POOLS) {
      MemoryUsage usage = pool.getUsage();
      survived += usage.getUsed();
      capacity += usage.getMax() < 0 ? HEAP_BYTES : usage.getMax();
    }
    if (capacity >= HEAP_BYTES) {
      return HEAP_BYTES - survived;
    }
    // The collector of a small machine fixes the size of the old generation. What survives and does
    // not fit there stays in the young one.
    long used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    return HEAP_BYTES - (used > capacity ? used : survived);
  }

  /// Loaded at the first heap check. The filter excludes the young generation, the only pool
  /// without a usage threshold.
  private static final class Survivors {
    static final List<MemoryPoolMXBean> POOLS =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();
  }
}
