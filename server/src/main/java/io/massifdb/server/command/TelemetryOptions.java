package io.massifdb.server.command;

import io.massifdb.server.command.config.DurationConverter;
import io.massifdb.server.configuration.TelemetrySettings;
import io.massifdb.server.log.LineFormat;
import io.massifdb.server.log.LogLevels;
import io.massifdb.server.log.ProcessLog;
import io.massifdb.server.log.Severity;
import io.massifdb.server.memory.NodeMemory;
import io.massifdb.server.trace.TraceSettings;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of `start` for the log and for traces.
final class TelemetryOptions {
  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      description =
          "error, warn, info, debug, trace or off (default warn, or MASSIF_LOG); for a part, as"
              + " info,rangestore=debug")
  private @Nullable String level;

  @Option(
      names = "--log-format",
      paramLabel = "text|json",
      description = "form of the lines on standard error (default text)")
  private String format = "text";

  @Option(
      names = "--log-min-duration-statement",
      paramLabel = "DURATION",
      description =
          "log statements that take so long, as 250ms; a bare number is milliseconds; 0 logs all"
              + " (default -1: none)")
  private String slow = "-1";

  @Option(
      names = "--otlp-endpoint",
      paramLabel = "URL",
      description =
          "send traces there by OTLP over HTTP, as http://collector:4318 (default"
              + " OTEL_EXPORTER_OTLP_ENDPOINT, or no traces)")
  private @Nullable String endpoint;

  @Option(
      names = "--trace-sample-ratio",
      paramLabel = "RATIO",
      description =
          "trace this share, 0 to 1, of the statements without a traceparent (default: one a"
              + " second)")
  private @Nullable String ratio;

  LineFormat configureLog(Map<String, String> environment) {
    LogLevels levels = levels(environment);
    LineFormat lines = StartCommand.checked("--log-format", () -> LineFormat.parse(format));
    // The memory budget is logged at every level.
    ProcessLog.configure(levels.withDefault(NodeMemory.class.getName(), Severity.INFO), lines);
    return lines;
  }

  private LogLevels levels(Map<String, String> environment) {
    String given = level;
    if (given != null) {
      return StartCommand.checked("--log-level", () -> LogLevels.parse(given));
    }
    String variable = environment.getOrDefault("MASSIF_LOG", "");
    return variable.isBlank()
        ? ProcessLog.levels()
        : StartCommand.checked("MASSIF_LOG", () -> LogLevels.parse(variable));
  }

  TelemetrySettings resolve(Map<String, String> environment, Consumer<String> warn) {
    return new TelemetrySettings(
        StartCommand.checked("--log-min-duration-statement", this::slowMillis),
        TraceSettings.of(endpoint, ratio(), environment, warn));
  }

  /// As in PostgreSQL, a number without a unit means milliseconds.
  private long slowMillis() {
    String text = slow.strip();
    if (text.equals("-1")) {
      return -1;
    }
    try {
      long millis =
          new DurationConverter().convert(text.matches("[0-9]+") ? text + "ms" : text).toMillis();
      if (millis > Integer.MAX_VALUE) {
        throw new IllegalArgumentException("'" + text + "' is more than 24 days");
      }
      return millis;
    } catch (TypeConversionException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /// Returns NaN, which is rejected later, if the text is not a number.
  private @Nullable Double ratio() {
    try {
      return ratio == null ? null : Double.valueOf(ratio);
    } catch (NumberFormatException _) {
      return Double.NaN;
    }
  }
}
