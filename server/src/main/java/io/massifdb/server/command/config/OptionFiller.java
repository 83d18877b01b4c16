package io.massifdb.server.command.config;

import io.massifdb.kvapi.settings.SettingText;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Fills the options that the command line omits from [Settings], and remembers each value's
/// origin. Picocli's default values would invert a flag, and its errors would name neither file nor
/// line.
public final class OptionFiller {
  private final Map<String, String> origins = new LinkedHashMap<>();

  public static List<String> keys(CommandSpec command) {
    return settable(command).stream().map(OptionFiller::key).toList();
  }

  private static List<OptionSpec> settable(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp())
        .filter(option -> !key(option).equals("config"))
        .toList();
  }

  private static String key(OptionSpec option) {
    return option.longestName().substring("--".length());
  }

  /// @throws IllegalArgumentException with the origin of a value that does not fit its option
  public void fill(CommandSpec command, Settings settings) {
    for (OptionSpec option : settable(command)) {
      if (!command.commandLine().getParseResult().hasMatchedOption(option)) {
        settings.get(key(option)).ifPresent(setting -> set(option, setting));
      }
    }
  }

  private void set(OptionSpec option, Setting setting) {
    try {
      option.setValue(convert(option, setting));
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "%s: invalid value for %s: %s".formatted(setting.origin(), key(option), e.getMessage()),
          e);
    }
    origins.put(option.longestName(), setting.origin());
  }

  /// Adds to a message where the options that it names were set, if not on the command line.
  public String withOrigins(String message) {
    String notes =
        origins.entrySet().stream()
            .filter(set -> Pattern.compile(set.getKey() + "(?![\\w-])").matcher(message).find())
            .map(set -> set.getKey() + " is set by " + set.getValue())
            .collect(Collectors.joining("; "));
    return notes.isEmpty() ? message : message + " (" + notes + ")";
  }

  private static Object convert(OptionSpec option, Setting setting) throws Exception {
    String text = setting.value();
    Class<?> type = option.type();
    if (option.converters().length > 0) {
      return option.converters()[0].convert(text);
    } else if (type == String.class) {
      return text;
    } else if (type == Path.class) {
      return setting.path();
    } else if (type == boolean.class) {
      return SettingText.readBoolean(text);
    } else if (type == int.class) {
      return integer(text);
    } else if (type == List.class) {
      return list(text);
    }
    throw new AssertionError(option.longestName() + " needs a converter");
  }

  private static int integer(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'" + text + "' is not a whole number", e);
    }
  }

  /// `a, b` or `["a", "b"]`.
  private static List<String> list(String text) {
    // An IPv6 address has brackets too.
    boolean bracketed =
        text.matches("\\[.*]") && !text.matches("\\[[0-9a-fA-F:]*:[0-9a-fA-F]*:[0-9a-fA-F:]*].*");
    String items = bracketed ? text.substring(1, text.length() - 1) : text;
    return Arrays.stream(items.split("[\\h,\"']+")).filter(item -> !item.isEmpty()).toList();
  }
}
