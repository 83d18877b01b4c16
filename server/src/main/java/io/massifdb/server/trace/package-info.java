/// Traces over OTLP. Only [io.massifdb.server.trace.OtlpTracer] touches the OpenTelemetry SDK, and
/// it is not loaded unless a collector is named.
@NullMarked
package io.massifdb.server.trace;

import org.jspecify.annotations.NullMarked;
