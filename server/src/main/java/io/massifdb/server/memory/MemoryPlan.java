package io.massifdb.server.memory;

import static io.massifdb.server.memory.MemorySize.MIB;
import static io.massifdb.server.memory.MemorySize.format;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/// Divides the memory of a process into the heap, RocksDB's cache, and a reserve for what the JVM
/// needs beside its heap. The launcher asks for the heap to set; the running process asks again
/// with the heap that it really has, which `-Xmx` may have set otherwise.
public final class MemoryPlan {
  /// Three nodes on one machine leave a quarter of it to everything else.
  public static final int NODE_PERCENT = 25;

  /// All nodes of a demo are in one process.
  public static final int DEMO_PERCENT = 40;

  private static final long DEFAULT_TOTAL_MIN = 640 * MIB;
  private static final long TOTAL_MIN = 512 * MIB;
  private static final long HEAP_MIN = 128 * MIB;
  private static final long CACHE_MIN = 16 * MIB;

  private final long machineBytes;
  private final long totalBytes;
  private final long cacheBytes;
  private final boolean totalGiven;
  private final boolean cacheGiven;

  /// @param memory the option `--memory`, null if absent; `cache` likewise
  /// @throws IllegalArgumentException with a message for the user
  MemoryPlan(
      long machineBytes, int defaultPercent, @Nullable String memory, @Nullable String cache) {
    this.machineBytes = machineBytes;
    this.totalGiven = memory != null;
    this.cacheGiven = cache != null;
    this.totalBytes =
        memory != null
            ? atLeast(TOTAL_MIN, "--memory", memory, machineBytes)
            : Math.max(
                machineBytes * defaultPercent / 100, Math.min(DEFAULT_TOTAL_MIN, machineBytes));
    this.cacheBytes =
        cache != null ? atLeast(CACHE_MIN, "--cache", cache, machineBytes) : totalBytes / 4;
  }

  private static long atLeast(long least, String option, String text, long machineBytes) {
    long bytes = MemorySize.parse(option, text, machineBytes);
    if (bytes < least) {
      throw new IllegalArgumentException(
          option + " must be at least " + format(least) + ", not " + text);
    }
    return bytes;
  }

  /// The limit of the container, or else the physical memory.
  static long machineBytes() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getTotalMemorySize();
  }

  /// The heap to start the JVM with. Without `--memory`, a larger cache comes on top.
  long heapBytes() {
    long cache = totalGiven ? cacheBytes : totalBytes / 4;
    return Math.max(HEAP_MIN, totalBytes - reserveBytes() - cache);
  }

  /// Large loads need native memory beside the cache, for write batches, compactions and what the
  /// allocator keeps. A budget of 1 GiB or less cannot spare that from its heap.
  private long reserveBytes() {
    long forLoads = Math.clamp((totalBytes - 1024 * MIB) / 4, 0, 320 * MIB);
    return 128 * MIB + totalBytes / 16 + forLoads;
  }

  /// The memory of a process that has this heap.
  ///
  /// @throws IllegalArgumentException if the options contradict each other or the heap
  ProcessMemory withHeap(long heapBytes) {
    if (!totalGiven && !cacheGiven) {
      // A small heap implies a small process; a large one leaves little memory beside it.
      long fitting = Math.min(heapBytes * 3 / 4, (machineBytes - heapBytes) / 2);
      return new ProcessMemory(heapBytes, Math.max(CACHE_MIN, Math.min(cacheBytes, fitting)));
    }
    long limit = totalGiven ? totalBytes : machineBytes;
    if (heapBytes + cacheBytes > limit) {
      throw new IllegalArgumentException(
          "a heap of %s and a cache of %s do not fit into the %s of %s"
              .formatted(
                  format(heapBytes),
                  format(cacheBytes),
                  format(limit),
                  totalGiven ? "--memory" : "this machine or container"));
    }
    return new ProcessMemory(heapBytes, cacheBytes);
  }
}
