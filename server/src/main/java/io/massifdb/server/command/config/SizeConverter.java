package io.massifdb.server.command.config;

import io.massifdb.kvapi.settings.SettingText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads bytes, or a size as `64MiB`. As for `--memory`, units are powers of 1024.
public final class SizeConverter implements ITypeConverter<Long> {
  @Override
  public Long convert(String text) {
    try {
      return SettingText.readSize(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
