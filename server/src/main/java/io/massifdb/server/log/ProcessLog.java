package io.massifdb.server.log;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The levels, the format and the recent entries of this process's log. The environment gives the
/// first settings. Thread-safe.
public final class ProcessLog {
  private static final RecentLog RECENT = new RecentLog();

  private static volatile LineFormat format = LineFormat.TEXT;
  private static volatile LogLevels levels = LogLevels.DEFAULT;
  private static volatile Consumer<LogLevels> follower = _ -> {};

  static {
    format = variable("MASSIF_LOG_FORMAT", LineFormat::parse, format);
    levels = variable("MASSIF_LOG", LogLevels::parse, levels);
    levels = variable("MASSIF_LOG_LEVEL", LogLevels::parse, levels);
  }

  private ProcessLog() {}

  private static <T> T variable(String name, Function<String, T> parser, T otherwise) {
    String text = System.getenv(name);
    try {
      return text == null || text.isBlank() ? otherwise : parser.apply(text);
    } catch (IllegalArgumentException e) {
      // No logger works yet, because the logging library waits for these settings.
      LogEntry entry =
          warning(ProcessLog.class, "{} is not used: {}", name, String.valueOf(e.getMessage()));
      if (levels.writes(entry.logger(), entry.level())) {
        System.err.print(format.write(entry));
      }
      keep(entry);
      return otherwise;
    }
  }

  public static LogLevels levels() {
    return levels;
  }

  public static LineFormat format() {
    return format;
  }

  public static void configure(LogLevels newLevels, LineFormat newFormat) {
    levels = newLevels;
    format = newFormat;
    follower.accept(newLevels);
  }

  /// Gives the levels to the logging library, now and after each change.
  public static void follow(Consumer<LogLevels> library) {
    follower = library;
    library.accept(levels);
  }

  /// For [#recent] only: a warning that the caller prints in its own way.
  public static void keep(Class<?> logger, String warning) {
    keep(warning(logger, "{}", warning));
  }

  public static void keep(LogEntry entry) {
    if (entry.level().isAtLeast(Severity.INFO)) {
      RECENT.add(entry);
    }
  }

  /// The last entries from INFO up, whatever the levels are, without user data.
  public static String recent() {
    return RECENT.text();
  }

  private static LogEntry warning(Class<?> logger, String template, Object... arguments) {
    List<@Nullable Object> given = List.of(arguments);
    return new LogEntry(
        Instant.now(), Severity.WARN, logger.getName(), template, given, null, null);
  }
}
