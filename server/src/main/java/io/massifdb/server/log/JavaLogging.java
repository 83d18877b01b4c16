package io.massifdb.server.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/// Passes the records of `java.util.logging` to the [ProcessLog].
final class JavaLogging extends Handler {
  private final Formatter messages = new SimpleFormatter();

  /// Held because a logger is weakly kept, and its level with it.
  private final List<Logger> configured = new ArrayList<>();

  private JavaLogging() {}

  static JavaLogging install() {
    JavaLogging handler = new JavaLogging();
    Logger.getLogger("").addHandler(handler);
    return handler;
  }

  void follow(LogLevels levels) {
    configured.forEach(logger -> logger.setLevel(null));
    configured.clear();
    Logger.getLogger("").setLevel(levels.of("").javaLevel());
    set("io.massifdb", levels.general());
    levels
        .byLogger()
        .forEach((name, level) -> {
          set(name, level);
          set("io.massifdb." + name, level);
        });
  }

  private void set(String name, Severity level) {
    Logger logger = Logger.getLogger(name);
    logger.setLevel(level.javaLevel());
    configured.add(logger);
  }

  @Override
  public void publish(LogRecord record) {
    ProcessLog.write(
        Severity.of(record.getLevel()),
        Objects.requireNonNullElse(record.getLoggerName(), "java"),
        String.valueOf(messages.formatMessage(record)),
        List.of(),
        record.getThrown());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
