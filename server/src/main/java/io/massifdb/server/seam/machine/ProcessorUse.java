package io.massifdb.server.seam.machine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Measures which part of its processors this process uses, for the allocator. Thread-safe.
public final class ProcessorUse {
  private static final long WINDOW_NANOS = Duration.ofSeconds(2).toNanos();

  /// While the JVM compiles for more than this part of its time, it runs code that will soon be
  /// faster. A new node would otherwise pass for slow, and give back the groups that it just got.
  private static final double COMPILING_MAX = 0.1;

  /// Times since the start. The processor time is negative if the JVM does not know it.
  record Times(long nanos, long processorNanos, long compilingNanos, int processors) {}

  private final Supplier<Times> source;
  private final ReentrantLock lock = new ReentrantLock();
  private Times last;
  private OptionalDouble use = OptionalDouble.empty();

  public ProcessorUse() {
    this(ProcessorUse::ofThisProcess);
  }

  ProcessorUse(Supplier<Times> source) {
    this.source = source;
    this.last = source.get();
  }

  /// Returns the use between the last two readings that lay at least two seconds apart.
  public OptionalDouble read() {
    lock.lock();
    try {
      Times now = source.get();
      long passed = now.nanos - last.nanos;
      if (passed >= WINDOW_NANOS) {
        long used = now.processorNanos - last.processorNanos;
        use =
            used <= 0 || now.compilingNanos - last.compilingNanos > COMPILING_MAX * used
                ? OptionalDouble.empty()
                : OptionalDouble.of((double) used / passed / now.processors);
        last = now;
      }
      return use;
    } finally {
      lock.unlock();
    }
  }

  private static Times ofThisProcess() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return new Times(
        System.nanoTime(),
        ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
            ? system.getProcessCpuTime()
            : -1,
        compiler != null && compiler.isCompilationTimeMonitoringSupported()
            ? Duration.ofMillis(compiler.getTotalCompilationTime()).toNanos()
            : 0,
        Runtime.getRuntime().availableProcessors());
  }
}
