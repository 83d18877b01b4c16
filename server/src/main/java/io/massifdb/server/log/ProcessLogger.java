package io.massifdb.server.log;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;

/// A logger of SLF4J that hands template and arguments to the [ProcessLog] apart.
final class ProcessLogger extends LegacyAbstractLogger {
  private volatile Severity least;

  ProcessLogger(String name) {
    this.name = name;
    this.least = ProcessLog.leastWanted(name);
  }

  void levelsChanged() {
    least = ProcessLog.leastWanted(name);
  }

  @Override
  public boolean isTraceEnabled() {
    return Severity.TRACE.isAtLeast(least);
  }

  @Override
  public boolean isDebugEnabled() {
    return Severity.DEBUG.isAtLeast(least);
  }

  @Override
  public boolean isInfoEnabled() {
    return Severity.INFO.isAtLeast(least);
  }

  @Override
  public boolean isWarnEnabled() {
    return Severity.WARN.isAtLeast(least);
  }

  @Override
  public boolean isErrorEnabled() {
    return Severity.ERROR.isAtLeast(least);
  }

  @Override
  protected @Nullable String getFullyQualifiedCallerName() {
    return null;
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level,
      @Nullable Marker marker,
      @Nullable String template,
      @Nullable Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    List<@Nullable Object> given = arguments == null ? List.of() : Arrays.asList(arguments);
    ProcessLog.write(Severity.valueOf(level.name()), name, String.valueOf(template), given, thrown);
  }
}
