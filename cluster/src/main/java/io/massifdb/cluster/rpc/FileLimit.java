package io.massifdb.cluster.rpc;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// Divides the open files that the process may have among its sockets and its storage engines. The
/// shares of the sockets add up to 27/32 at most.
public record FileLimit(long files) {
  public static final FileLimit OF_PROCESS = new FileLimit(detect());

  private static long detect() {
    long files =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : 0;
    return files > 0 ? files : Integer.MAX_VALUE;
  }

  /// The default of `max_connections`.
  public int sessions() {
    return Math.clamp(files / 8 * 5, 16, 10_000);
  }

  /// SQL sockets that have not logged in.
  public int pendingSql() {
    return Math.clamp(files / 8, 16, 4096);
  }

  /// RPC sockets that have not sent a greeting.
  public int pendingRpc() {
    return Math.clamp(files / 32, 16, 1024);
  }

  public int http() {
    return Math.clamp(files / 16, 16, 4096);
  }

  /// The SST files that stay open. They get half of what the sockets leave; the rest is for jars,
  /// the Raft log, files that queries spill, and connections between nodes.
  ///
  /// @param nodes the nodes that share this process
  public int storeFiles(int nodes) {
    long left = files - sessions() - pendingSql() - pendingRpc() - http();
    return Math.clamp(left / 2 / nodes, 32, 1 << 20);
  }
}
