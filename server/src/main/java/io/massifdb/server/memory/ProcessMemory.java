package io.massifdb.server.memory;

import io.massifdb.cluster.rpc.FileLimit;

/// The memory budget of all nodes of a process together.
///
/// @param cacheBytes RocksDB's block caches and write buffers, outside the heap
public record ProcessMemory(long heapBytes, long cacheBytes) {
  /// For nodes within an application, which has chosen the heap.
  public static ProcessMemory ofThisProcess() {
    return new MemoryPlan(MemoryPlan.machineBytes(), MemoryPlan.NODE_PERCENT, null, null)
        .withHeap(Runtime.getRuntime().maxMemory());
  }

  public NodeMemory forOneNode() {
    return new NodeMemory(heapBytes, cacheBytes, FileLimit.OF_PROCESS.storeFiles(1), false);
  }

  /// Returns each node's share. The application keeps one equal share of the heap.
  public NodeMemory sharedWithApplication(int nodes) {
    return new NodeMemory(
        heapBytes / (nodes + 1), cacheBytes / nodes, FileLimit.OF_PROCESS.storeFiles(nodes), true);
  }
}
