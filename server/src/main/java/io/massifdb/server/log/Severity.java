package io.massifdb.server.log;

import java.util.Locale;
import java.util.logging.Level;

/// The levels of the log, from the most detailed one.
public enum Severity {
  TRACE,
  DEBUG,
  INFO,
  WARN,
  ERROR,
  OFF;

  /// Also reads the names of `java.util.logging`.
  static Severity parse(String text) {
    String name = text.strip().toUpperCase(Locale.ROOT);
    for (Severity severity : values()) {
      if (severity.name().equals(name)) {
        return severity;
      }
    }
    try {
      return of(Level.parse(name));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a level: use error, warn, info, debug, trace or off", e);
    }
  }

  private static Severity of(Level level) {
    Severity found = TRACE;
    for (Severity severity : values()) {
      if (level.intValue() >= severity.javaLevel().intValue()) {
        found = severity;
      }
    }
    return found;
  }

  private Level javaLevel() {
    return switch (this) {
      case TRACE -> Level.FINEST;
      case DEBUG -> Level.FINE;
      case INFO -> Level.INFO;
      case WARN -> Level.WARNING;
      case ERROR -> Level.SEVERE;
      case OFF -> Level.OFF;
    };
  }

  boolean isAtLeast(Severity other) {
    return compareTo(other) >= 0;
  }
}
