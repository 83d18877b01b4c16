package io.massifdb.server.command;

import io.massifdb.sqlengine.state.DefaultIsolation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The option of `init` and `demo` for the cluster's default isolation level.
public final class IsolationOption {
  @Option(
      names = "--default-isolation",
      paramLabel = "LEVEL",
      converter = Level.class,
      description =
          "the cluster's default isolation level: serializable (that of a new cluster),"
              + " repeatable-read or read-committed")
  private @Nullable String level;

  /// As SQL spells it.
  public Optional<String> level() {
    return Optional.ofNullable(level);
  }

  static final class Level implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        return DefaultIsolation.ofOption(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
