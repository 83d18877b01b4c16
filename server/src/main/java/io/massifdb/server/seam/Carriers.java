package io.massifdb.server.seam;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes how many carrier threads run the JVM's virtual threads. The JDK's management bean does
/// that without a JVM flag, so it works in embedded mode too. Thread-safe.
final class Carriers {
  private static final Logger LOG = LoggerFactory.getLogger(Carriers.class);

  /// Carriers that callers have asked for, and how many of them the scheduler has granted.
  private static int wanted;

  private static int granted;
  private static boolean warned;

  private Carriers() {}

  /// A negative count gives carriers back. A refusal leaves later calls to try again.
  static synchronized void add(int count) {
    wanted += count;
    try {
      resize();
    } catch (NoClassDefFoundError | UnsupportedOperationException | IllegalArgumentException e) {
      // In this order: a runtime without the module jdk.management, a scheduler of fixed size, and
      // more carriers than the scheduler allows.
      if (!warned) {
        warned = true;
        LOG.warn("cannot add carrier threads, so long statements may delay short ones", e);
      }
    }
  }

  private static void resize() {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    if (scheduler == null) {
      throw new UnsupportedOperationException("this JVM does not expose its scheduler");
    }
    scheduler.setParallelism(Math.max(1, scheduler.getParallelism() + wanted - granted));
    granted = wanted;
  }
}
