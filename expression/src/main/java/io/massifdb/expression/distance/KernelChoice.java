package io.massifdb.expression.distance;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.module.ModuleFinder;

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
      // The JVM is not HotSpot, we may not load the module, or the incubating API has changed.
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

  /// An application adds the module with `--add-modules`. That option prints a warning at each
  /// start and slows the start down, so the launcher instead exports `jdk.internal.module`, with
  /// which the JDK loads the module now.
  private static boolean hasModule() throws ReflectiveOperationException {
    return ModuleLayer.boot().findModule(MODULE).isPresent()
        || (ModuleFinder.ofSystem().find(MODULE).isPresent()
            && Class.forName("jdk.internal.module.Modules")
                    .getMethod("loadModule", String.class)
                    .invoke(null, MODULE)
                != null);
  }
}
