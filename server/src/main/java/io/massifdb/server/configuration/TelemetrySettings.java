package io.massifdb.server.configuration;

import io.massifdb.server.trace.TraceSettings;

/**
 * What a node tells about single statements.
 *
 * @param slowStatementMillis the default of {@code log_min_duration_statement}; -1 logs none
 */
public record TelemetrySettings(long slowStatementMillis, TraceSettings traces) {
  public static final TelemetrySettings OFF = new TelemetrySettings(-1, TraceSettings.OFF);
}
