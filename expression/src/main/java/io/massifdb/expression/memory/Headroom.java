package io.massifdb.expression.memory;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Keeps a part of the heap free of values that no [MemoryAccount] sees: what a function builds,
/// and the batch that is under way. A heap that runs out fails whichever thread allocates next,
/// perhaps one that the node cannot do without; so who makes something large asks first, and is the
/// one that fails.
///
/// It goes by what has survived a collection, and has the garbage collected before it refuses.
public final class Headroom {
  /// Less than this is not worth a look of its own.
  private static final int LARGE_BYTES = 256 << 10;

  /// What a small object with its reference is taken to cost.
  private static final int OBJECT_BYTES = 64;

  private static final int OBJECTS_PER_LOOK = LARGE_BYTES / OBJECT_BYTES;
  private static final int EFFECTS_PER_LOOK = 128;
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final long RESERVE_BYTES = Math.min(HEAP_BYTES / 5, 256L << 20);

  /// Requests from this size on add up to a look, since a batch or a recursion makes thousands.
  private static final int MEDIUM_BYTES = 32 << 10;

  private static final AtomicInteger MEDIUM_REQUESTS = new AtomicInteger();

  private Headroom() {}

  /// Before so many bytes are allocated.
  ///
  /// @throws SqlException 53200
  public static void require(long bytes) {
    if (bytes >= LARGE_BYTES
        || (bytes >= MEDIUM_BYTES
            && MEDIUM_REQUESTS.incrementAndGet() % (LARGE_BYTES / MEDIUM_BYTES) == 0)) {
      look(bytes);
    }
  }

  private static void look(long bytes) {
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

  /// For each of many small objects. It is also a turn of a [LongLoop].
  ///
  /// @param count how many there are so far, in a list that grows by copying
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
      look(LARGE_BYTES);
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

  /// Loaded at the first look. Only the young generation takes no threshold.
  private static final class Survivors {
    static final List<MemoryPoolMXBean> POOLS =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();
  }
}
