package io.massifdb.server.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.trace.Span;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The single log of this process, initially configured from the environment. Thread-safe.
public final class ProcessLog {
  private static final Map<String, ProcessLogger> LOGGERS = new ConcurrentHashMap<>();
  private static final RecentLog RECENT = new RecentLog();

  private static volatile LineFormat format = LineFormat.TEXT;
  private static volatile LogLevels levels = LogLevels.DEFAULT;
  private static volatile @Nullable JavaLogging javaLogging;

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
      List<@Nullable Object> arguments = List.of(name, String.valueOf(e.getMessage()));
      write(Severity.WARN, ProcessLog.class.getName(), "{} is not used: {}", arguments, null);
      return otherwise;
    }
  }

  public static LogLevels levels() {
    return levels;
  }

  public static void configure(LogLevels newLevels, LineFormat newFormat) {
    levels = newLevels;
    format = newFormat;
    LOGGERS.values().forEach(ProcessLogger::levelsChanged);
    JavaLogging bridge = javaLogging;
    if (bridge != null) {
      bridge.follow(newLevels);
    }
  }

  /// Captures `java.util.logging`, which the JDK and some libraries use.
  public static void takeOverJavaLogging() {
    JavaLogging bridge = JavaLogging.install();
    bridge.follow(levels);
    javaLogging = bridge;
  }

  /// For [#recent] only: a warning that the caller prints in its own way.
  public static void keep(Class<?> logger, String warning) {
    RECENT.add(
        new LogEntry(
            Instant.now(), Severity.WARN, logger.getName(), "{}", List.of(warning), null, null));
  }

  /// The last entries from INFO up, whatever the levels are, without user data.
  public static String recent() {
    return RECENT.text();
  }

  static ProcessLogger logger(String name) {
    return LOGGERS.computeIfAbsent(name, ProcessLogger::new);
  }

  /// Entries below this are neither written nor kept.
  static Severity leastWanted(String logger) {
    Severity written = levels.of(logger);
    return LogLevels.isOwn(logger) && written.isAtLeast(Severity.INFO) ? Severity.INFO : written;
  }

  static void write(
      Severity level,
      String logger,
      String template,
      List<@Nullable Object> arguments,
      @Nullable Throwable thrown) {
    LogEntry entry =
        new LogEntry(
            Instant.now(), level, logger, template, arguments, thrown, Span.current().context());
    if (level.isAtLeast(levels.of(logger))) {
      // One write, so that the lines of threads do not mix.
      System.err.writeBytes(format.write(entry).getBytes(UTF_8));
    }
    if (level.isAtLeast(Severity.INFO)) {
      RECENT.add(entry);
    }
  }
}
