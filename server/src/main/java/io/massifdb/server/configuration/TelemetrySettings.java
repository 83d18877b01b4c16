package io.massifdb.server.configuration;

import io.massifdb.server.trace.TraceSettings;

/// The settings of the slow statement log and of tracing.
///
/// @param slowStatementMillis the default of `log_min_duration_statement`; -1 logs none
public record TelemetrySettings(long slowStatementMillis, TraceSettings traces) {
  public static final TelemetrySettings OFF = new TelemetrySettings(-1, TraceSettings.OFF);
}
