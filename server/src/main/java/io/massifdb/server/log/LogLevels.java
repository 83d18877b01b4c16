package io.massifdb.server.log;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Which entries are written: `LEVEL[,LOGGER=LEVEL]...`.
///
/// @param byLogger by the name of a class or package, with or without `io.massifdb.`
public record LogLevels(Severity general, Map<String, Severity> byLogger) {
  public static final LogLevels DEFAULT = new LogLevels(Severity.WARN, Map.of());

  private static final String PRODUCT = "io.massifdb";
  private static final String OWN = PRODUCT + ".";

  public LogLevels {
    byLogger = Map.copyOf(byLogger);
  }

  /// @throws IllegalArgumentException if a level or a logger is unknown
  public static LogLevels parse(String text) {
    Severity general = DEFAULT.general;
    Map<String, Severity> byLogger = new HashMap<>();
    for (String part : text.split(",", -1)) {
      int equals = part.indexOf('=');
      Severity level = Severity.parse(part.substring(equals + 1));
      if (equals < 0) {
        general = level;
      } else {
        byLogger.put(shortened(existing(part.substring(0, equals).strip())), level);
      }
    }
    return new LogLevels(general, byLogger);
  }

  /// Rejects a misspelled name, which would have no effect. The JDK's packages cannot be checked.
  private static String existing(String logger) {
    ClassLoader classes = LogLevels.class.getClassLoader();
    if (logger.matches("(javax?|jdk|sun|com\\.sun)(\\..+)?")
        || (logger.matches("[\\w$]+(\\.[\\w$]+)*")
            && Stream.of(OWN + logger, logger)
                .map(name -> name.replace('.', '/'))
                .flatMap(name -> Stream.of(name + "/", name + ".class"))
                .anyMatch(name -> classes.getResource(name) != null))) {
      return logger;
    }
    throw new IllegalArgumentException(
        "'" + logger + "' is no package or class, as rangestore or rangestore.SplitQueue are");
  }

  /// Sets the logger's level unless it already has one.
  public LogLevels withDefault(String logger, Severity level) {
    Map<String, Severity> more = new HashMap<>(byLogger);
    more.putIfAbsent(shortened(logger), level);
    return new LogLevels(general, more);
  }

  public boolean writes(String logger, Severity level) {
    return level.isAtLeast(of(logger));
  }

  /// The loggers whose threshold may differ from that of the package around them.
  public Stream<String> distinctLoggers() {
    return Stream.concat(
        Stream.of(PRODUCT),
        byLogger.keySet().stream().flatMap(name -> Stream.of(name, OWN + name)));
  }

  /// The least level that a logger passes on. The recent log takes our own entries from INFO up,
  /// also if they are not written.
  public Severity threshold(String logger) {
    String name = logger.equals(PRODUCT) ? OWN : logger;
    Severity written = of(name);
    return isOwn(name) && written.isAtLeast(Severity.INFO) ? Severity.INFO : written;
  }

  /// Libraries go below INFO only if named, because the planner's would log pages per statement.
  Severity of(String logger) {
    String name = shortened(logger);
    Severity own =
        byLogger.isEmpty()
            ? null
            : Stream.iterate(name, part -> !part.isEmpty(), LogLevels::outer)
                .filter(byLogger::containsKey)
                .findFirst()
                .map(byLogger::get)
                .orElse(null);
    if (own != null) {
      return own;
    }
    if (isOwn(logger)) {
      return byLogger.getOrDefault(PRODUCT, general);
    }
    return general.isAtLeast(Severity.INFO) ? general : Severity.INFO;
  }

  static boolean isOwn(String logger) {
    return logger.startsWith(OWN);
  }

  private static String shortened(String logger) {
    return isOwn(logger) ? logger.substring(OWN.length()) : logger;
  }

  private static String outer(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }
}
