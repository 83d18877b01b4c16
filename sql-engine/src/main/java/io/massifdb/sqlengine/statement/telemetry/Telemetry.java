package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.kvapi.trace.Tracer;

/// A node's configuration for statement telemetry.
///
/// @param slowMillis the default of `log_min_duration_statement`; -1 logs none
public record Telemetry(Tracer tracer, long slowMillis) {}
