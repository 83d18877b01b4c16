package io.massifdb.server.seam;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes how many carrier threads run the JVM's virtual threads. The JDK's management bean does
 * that without a JVM flag, so it works in embedded mode too. Thread-safe.
 */
final class Carriers {
  private static final Logger LOG = LoggerFactory.getLogger(Carriers.class);

  private static boolean unavailable;

  private Carriers() {}

  static synchronized void add(int count) {
    if (unavailable) {
      return;
    }
    try {
      var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
      scheduler.setParallelism(Math.max(1, scheduler.getParallelism() + count));
    } catch (LinkageError | IllegalArgumentException | UnsupportedOperationException e) {
      unavailable = true;
      LOG.warn("cannot add carrier threads, so long statements may delay short ones", e);
    }
  }
}
