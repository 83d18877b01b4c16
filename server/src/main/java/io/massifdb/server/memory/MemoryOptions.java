package io.massifdb.server.memory;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The options of `start` and `demo` that set memory.
public final class MemoryOptions {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      description =
          "memory of the process, heap and cache included, as 4GiB or 80%% of the machine or"
              + " container (default: start "
              + MemoryPlan.NODE_PERCENT
              + "%%, demo "
              + MemoryPlan.DEMO_PERCENT
              + "%%)")
  private @Nullable String memory;

  @Option(
      names = "--cache",
      paramLabel = "SIZE",
      description =
          "block cache and write buffers, as 1GiB or 10%% (default: a quarter of --memory)")
  private @Nullable String cache;

  /// The memory of this process; bad values are a usage error.
  public ProcessMemory budget(int defaultPercent) {
    try {
      return new MemoryPlan(MemoryPlan.machineBytes(), defaultPercent, memory, cache)
          .withHeap(Runtime.getRuntime().maxMemory());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(Objects.requireNonNull(spec).commandLine(), e.getMessage(), e);
    }
  }
}
