package io.massifdb.server;

import io.massifdb.server.log.ProcessLog;

/// Named on the command line as the configuration of `java.util.logging`.
public final class LogFormat {
  /// Called by java.util.logging.
  public LogFormat() {
    ProcessLog.takeOverJavaLogging();
  }
}
