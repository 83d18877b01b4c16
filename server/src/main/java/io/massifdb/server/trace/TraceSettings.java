package io.massifdb.server.trace;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.kvapi.trace.Tracer;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where traces go, and which statements are traced.
///
/// @param properties for the OpenTelemetry SDK, as `otel.service.name`; none if tracing is off
public record TraceSettings(Map<String, String> properties) {
  public static final TraceSettings OFF = new TraceSettings(Map.of());

  static final String SAMPLER = "otel.traces.sampler";

  private static final Logger LOG = LoggerFactory.getLogger(TraceSettings.class);
  private static final String ENDPOINT = "otel.exporter.otlp.traces.endpoint";
  private static final String PROTOCOL = "otel.exporter.otlp.traces.protocol";
  private static final String HTTP = "http/protobuf";
  private static final String PATH = "/v1/traces";

  public TraceSettings {
    properties = Map.copyOf(properties);
  }

  /// Reads the options, which override the `OTEL_` variables. Tracing is on only if one of them
  /// names a collector. Variables may be meant for other programs, so a mistake in them is only a
  /// warning.
  ///
  /// @throws IllegalArgumentException for a mistake in an option
  public static TraceSettings of(
      @Nullable String endpoint,
      @Nullable Double ratio,
      Map<String, String> environment,
      Consumer<String> warn) {
    Map<String, String> properties = properties(environment);
    if (ratio != null) {
      if (!(ratio >= 0 && ratio <= 1)) {
        throw new IllegalArgumentException("--trace-sample-ratio is a number from 0 to 1");
      }
      properties.put(SAMPLER, "parentbased_traceidratio");
      properties.put(SAMPLER + ".arg", ratio.toString());
    }
    String url;
    if (endpoint != null) {
      url = withPath(checked("--otlp-endpoint", endpoint));
    } else {
      try {
        url = fromVariables(properties);
      } catch (IllegalArgumentException e) {
        warn.accept("no traces are sent: " + e.getMessage());
        return OFF;
      }
    }
    if (url == null) {
      if (ratio != null) {
        warn.accept("--trace-sample-ratio has no effect without --otlp-endpoint");
      }
      return OFF;
    }
    properties.put(ENDPOINT, url);
    properties.put(PROTOCOL, HTTP);
    properties.put("otel.sdk.disabled", "false");
    properties.put("otel.traces.exporter", "otlp");
    properties.put("otel.metrics.exporter", "none");
    properties.put("otel.logs.exporter", "none");
    properties.put("otel.propagators", "none");
    return new TraceSettings(properties);
  }

  private static Map<String, String> properties(Map<String, String> environment) {
    Map<String, String> properties = new HashMap<>();
    environment.forEach((name, value) -> {
      if (name.startsWith("OTEL_") && !value.isBlank()) {
        properties.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value.strip());
      }
    });
    return properties;
  }

  private static @Nullable String fromVariables(Map<String, String> properties) {
    String exact = properties.get(ENDPOINT);
    String base = properties.get("otel.exporter.otlp.endpoint");
    String exporter = properties.getOrDefault("otel.traces.exporter", "otlp");
    if ((exact == null && base == null)
        || exporter.equals("none")
        || Boolean.parseBoolean(properties.get("otel.sdk.disabled"))) {
      return null;
    }
    if (!exporter.equals("otlp")) {
      throw new IllegalArgumentException("OTEL_TRACES_EXPORTER must be otlp or none");
    }
    String general = properties.getOrDefault("otel.exporter.otlp.protocol", HTTP);
    if (!properties.getOrDefault(PROTOCOL, general).equals(HTTP)) {
      throw new IllegalArgumentException(
          "OTEL_EXPORTER_OTLP_PROTOCOL must be " + HTTP + ", which collectors serve on port 4318");
    }
    return exact != null
        ? checked("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", exact)
        : withPath(checked("OTEL_EXPORTER_OTLP_ENDPOINT", Objects.requireNonNull(base)));
  }

  /// The message does not repeat the URL, which may hold a password.
  private static String checked(String origin, String url) {
    if (!url.matches("https?://[^/@?#]+(/[^?#]*)?") || !isUri(url)) {
      throw new IllegalArgumentException(
          origin + " must be a URL such as http://collector:4318, without user, password or query");
    }
    return url;
  }

  private static boolean isUri(String url) {
    try {
      URI uri = new URI(url);
      return uri.getHost() != null && uri.getPort() <= 0xffff;
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private static String withPath(String url) {
    String base = url.replaceFirst("/+$", "");
    return base.endsWith(PATH) ? base : base + PATH;
  }

  public boolean isOn() {
    return !properties.isEmpty();
  }

  /// The tracer of a node, which runs without traces if the SDK refuses a variable.
  public Tracer open(Identity node) {
    if (!isOn()) {
      return Tracer.OFF;
    }
    try {
      return OtlpTracer.open(properties, node);
    } catch (RuntimeException e) {
      // The SDK's message may quote the headers, which hold credentials.
      String reason = String.valueOf(e.getMessage()).replaceFirst("(?is)(headers?)\\b.*", "$1");
      LOG.warn("no traces are sent: {}", reason);
      return Tracer.OFF;
    }
  }

  /// Without the properties, which may hold credentials.
  @Override
  public String toString() {
    return isOn() ? "on" : "off";
  }
}
