package io.massifdb.expression.distance;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/// Chooses the [Kernels] of this JVM, when the first distance is computed.
final class KernelChoice {
  private static final String MODULE = "jdk.incubator.vector";
  private static final int OPTIMIZING_TIER = 4;

  static final Kernels BEST = choose();

  private KernelChoice() {}

  private static Kernels choose() {
    try {
      return compilesVectors() && hasModule() && SimdKernels.suitProcessor()
          ? new SimdKernels()
          : PlainKernels.INSTANCE;
    } catch (ReflectiveOperationException | IllegalArgumentException | LinkageError _) {
      // The JVM is not HotSpot, its image lacks a module, or the incubating API has changed.
      return PlainKernels.INSTANCE;
    }
  }

  /// Only the C2 compiler turns the Vector API into instructions. Without it the API allocates an
  /// object for each step, and is far slower than a plain loop.
  private static boolean compilesVectors() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return jvm != null
        && Boolean.parseBoolean(jvm.getVMOption("UseCompiler").getValue())
        && Integer.parseInt(jvm.getVMOption("TieredStopAtLevel").getValue()) >= OPTIMIZING_TIER;
  }

  private static boolean hasModule() throws ReflectiveOperationException {
    return ModuleLayer.boot().findModule(MODULE).isPresent();
  }
}
