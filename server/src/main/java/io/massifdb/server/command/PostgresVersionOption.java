package io.massifdb.server.command;

import io.massifdb.expression.PostgresVersion;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The option of `init` and `demo` for the version of PostgreSQL that the cluster reports.
public final class PostgresVersionOption {
  @Option(
      names = "--postgresql-version",
      paramLabel = "VERSION",
      converter = Major.class,
      description =
          "the version of PostgreSQL that the cluster reports: 15 or 18 (that of a new cluster)")
  private @Nullable PostgresVersion version;

  public Optional<PostgresVersion> version() {
    return Optional.ofNullable(version);
  }

  static final class Major implements ITypeConverter<PostgresVersion> {
    @Override
    public PostgresVersion convert(String text) {
      try {
        return PostgresVersion.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
