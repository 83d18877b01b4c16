package io.massifdb.distribution.log;

import org.slf4j.LoggerFactory;

/// The configuration of `java.util.logging` for commands that may log through it alone, as the JDBC
/// driver does. It starts Logback, which then takes those records.
public final class JavaLogging {
  /// Called by `java.util.logging`.
  public JavaLogging() {
    LoggerFactory.getILoggerFactory();
  }
}
