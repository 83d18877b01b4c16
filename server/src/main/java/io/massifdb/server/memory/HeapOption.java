package io.massifdb.server.memory;

import io.massifdb.server.command.config.Setting;
import io.massifdb.server.command.config.Settings;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Prints the `-Xmx` with which the launcher starts a command. It reads the command line by itself,
/// since loading picocli would delay every start.
public final class HeapOption {
  private HeapOption() {}

  /// The arguments are `start` or `demo`, and that command's options.
  public static void main(String[] arguments) {
    System.out.println(of(MemoryPlan.machineBytes(), System.getenv(), arguments));
  }

  static String of(long machineBytes, String... arguments) {
    return of(machineBytes, Map.of(), arguments);
  }

  /// Only `start` reads the environment and a configuration file.
  static String of(long machineBytes, Map<String, String> environment, String... arguments) {
    boolean demo = arguments[0].equals("demo");
    int percent = demo ? MemoryPlan.DEMO_PERCENT : MemoryPlan.NODE_PERCENT;
    MemoryPlan plan;
    try {
      String config = value("--config", arguments);
      Settings settings =
          Settings.load(config == null ? null : Path.of(config), demo ? Map.of() : environment);
      plan =
          new MemoryPlan(
              machineBytes,
              percent,
              value("memory", arguments, settings),
              value("cache", arguments, settings));
    } catch (IllegalArgumentException _) {
      // The command itself reports the bad value.
      plan = new MemoryPlan(machineBytes, percent, null, null);
    }
    return "-Xmx" + plan.heapBytes() / MemorySize.MIB + "m";
  }

  private static @Nullable String value(String key, String[] arguments, Settings settings) {
    String given = value("--" + key, arguments);
    return given != null ? given : settings.get(key).map(Setting::value).orElse(null);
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
