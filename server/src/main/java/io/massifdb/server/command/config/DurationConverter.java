package io.massifdb.server.command.config;

import io.massifdb.kvapi.settings.SettingText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads `4h`, `1h30m`, `1.5s`, `5min`, and ISO 8601 as `PT4H`.
public final class DurationConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    try {
      return SettingText.readDuration(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
