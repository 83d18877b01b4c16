package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.kvapi.trace.Tracer;

/**
 * What a node tells about the statements of its sessions.
 *
 * @param slowMillis the default of {@code log_min_duration_statement}; -1 logs none
 */
public record Telemetry(Tracer tracer, long slowMillis) {}
