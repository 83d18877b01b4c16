package io.massifdb.server.command.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The value of an option that was not on the command line.
///
/// @param origin the variable, or the file and line, for messages
/// @param directory that of the file, which a relative path starts from; null for a variable
public record Setting(String value, String origin, @Nullable Path directory) {
  Path path() {
    try {
      return resolve();
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException(
          "'%s' cannot be a path in this locale: set LC_ALL=C.UTF-8".formatted(value), e);
    }
  }

  private Path resolve() {
    if (value.startsWith("~/")) {
      return Path.of(System.getProperty("user.home"), value.substring(2));
    }
    return directory == null ? Path.of(value) : directory.resolve(value);
  }
}
