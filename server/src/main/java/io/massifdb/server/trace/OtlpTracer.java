package io.massifdb.server.trace;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.sqlengine.session.resources.Version;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Records spans with the OpenTelemetry SDK. Its own thread sends them in batches from a bounded
/// queue, so a collector that is slow or gone loses spans and delays no statement.
final class OtlpTracer implements Tracer {
  private static final int TRACES_PER_SECOND = 1;
  private static final int TRACES_BURST = 100;
  private static final long CLOSE_SECONDS = 2;

  private final OpenTelemetrySdk sdk;
  private final io.opentelemetry.api.trace.Tracer spans;
  private final long node;

  /// Limits the traces that begin here; null if a sampler is configured.
  private final @Nullable RateLimit limit;

  private OtlpTracer(OpenTelemetrySdk sdk, long node, @Nullable RateLimit limit) {
    this.sdk = sdk;
    this.spans = sdk.getTracer("io.massifdb", Version.NUMBER);
    this.node = node;
    this.limit = limit;
  }

  static Tracer open(Map<String, String> configured, Identity identity) {
    int node = identity.self().value();
    Map<String, String> properties = new HashMap<>(configured);
    // Of two attributes with one name the later counts, which is the operator's.
    properties.merge(
        "otel.resource.attributes",
        "service.name=massifdb,service.version=%s,service.instance.id=%s-%d"
            .formatted(Version.NUMBER, identity.clusterId(), node),
        (given, own) -> own + "," + given);
    // This provider would generate an id at each start, and warn that ours replaces it.
    properties.merge(
        "otel.java.disabled.resource.providers",
        "io.opentelemetry.sdk.autoconfigure.ServiceInstanceIdResourceProvider",
        (given, own) -> own + "," + given);
    OpenTelemetrySdk sdk =
        AutoConfiguredOpenTelemetrySdk.builder()
            .disableShutdownHook()
            .addPropertiesCustomizer(_ -> properties)
            .build()
            .getOpenTelemetrySdk();
    RateLimit limit =
        properties.containsKey(TraceSettings.SAMPLER)
            ? null
            : new RateLimit(TRACES_PER_SECOND, TRACES_BURST, System.nanoTime());
    return new OtlpTracer(sdk, node, limit);
  }

  @Override
  public @Nullable Recording begin(String name, @Nullable TraceParent parent) {
    if (limit != null && !(parent == null ? limit.admits(System.nanoTime()) : parent.sampled())) {
      return null;
    }
    Span span = start(name, SpanKind.SERVER, parent == null ? Span.getInvalid() : remote(parent));
    return span.isRecording() ? new SdkSpan(span) : null;
  }

  private static Span remote(TraceParent parent) {
    return Span.wrap(
        SpanContext.createFromRemoteParent(
            parent.traceId(),
            parent.spanId(),
            parent.sampled() ? TraceFlags.getSampled() : TraceFlags.getDefault(),
            TraceState.getDefault()));
  }

  private Span start(String name, SpanKind kind, Span parent) {
    return spans
        .spanBuilder(name)
        .setParent(Context.root().with(parent))
        .setSpanKind(kind)
        .startSpan()
        .setAttribute("massif.node.id", node);
  }

  @Override
  public void close() {
    var _ = sdk.shutdown().join(CLOSE_SECONDS, TimeUnit.SECONDS);
  }

  private final class SdkSpan implements Recording {
    private final Span span;

    SdkSpan(Span span) {
      this.span = span;
    }

    @Override
    public TraceParent context() {
      SpanContext context = span.getSpanContext();
      return new TraceParent(
          HexFormat.fromHexDigitsToLong(context.getTraceId(), 0, 16),
          HexFormat.fromHexDigitsToLong(context.getTraceId(), 16, 32),
          HexFormat.fromHexDigitsToLong(context.getSpanId()),
          context.isSampled());
    }

    @Override
    public Recording child(String name, boolean isCall) {
      return new SdkSpan(start(name, isCall ? SpanKind.CLIENT : SpanKind.INTERNAL, span));
    }

    @Override
    public void rename(String name) {
      span.updateName(name);
    }

    @Override
    public void set(String attribute, String value) {
      span.setAttribute(attribute, value);
    }

    @Override
    public void set(String attribute, long value) {
      span.setAttribute(attribute, value);
    }

    @Override
    public void fail(String reason) {
      span.setStatus(StatusCode.ERROR, reason);
    }

    @Override
    public void end() {
      span.end();
    }
  }
}
