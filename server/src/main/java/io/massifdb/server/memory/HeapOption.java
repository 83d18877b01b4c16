package io.massifdb.server.memory;

import org.jspecify.annotations.Nullable;

/**
 * Prints the {@code -Xmx} with which the launcher starts a command. It reads the command line by
 * itself, since loading picocli would delay every start.
 */
public final class HeapOption {
  private HeapOption() {}

  /** The arguments are {@code start} or {@code demo}, and that command's options. */
  public static void main(String[] arguments) {
    System.out.println(of(MemoryPlan.machineBytes(), arguments));
  }

  static String of(long machineBytes, String... arguments) {
    int percent = arguments[0].equals("demo") ? MemoryPlan.DEMO_PERCENT : MemoryPlan.NODE_PERCENT;
    MemoryPlan plan;
    try {
      plan =
          new MemoryPlan(
              machineBytes, percent, value("--memory", arguments), value("--cache", arguments));
    } catch (IllegalArgumentException _) {
      // The command itself reports the bad value.
      plan = new MemoryPlan(machineBytes, percent, null, null);
    }
    return "-Xmx" + plan.heapBytes() / MemorySize.MIB + "m";
  }

  private static @Nullable String value(String option, String[] arguments) {
    for (int i = 1; i < arguments.length; i++) {
      if (arguments[i].equals(option) && i + 1 < arguments.length) {
        return arguments[i + 1];
      }
      if (arguments[i].startsWith(option + "=")) {
        return arguments[i].substring(option.length() + 1);
      }
    }
    return null;
  }
}
