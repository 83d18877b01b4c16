package io.massifdb.server.command;

import io.massifdb.server.command.config.Setting;
import io.massifdb.server.command.config.Settings;
import io.massifdb.server.security.encryption.KeySource;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that name the store key of an encrypted data directory. None takes the key itself,
/// because every user of a machine can read command lines.
public final class StoreKeyOptions {
  @Option(
      names = "--store-key-file",
      paramLabel = "FILE",
      description = "file with the key that encrypts the data; massif node generate-key makes one")
  private @Nullable Path file;

  @Option(
      names = "--store-key-command",
      paramLabel = "COMMAND",
      description = "program, with arguments, that prints that key; no shell runs it")
  private @Nullable String command;

  /// Returns null if neither option is given.
  ///
  /// @throws IllegalArgumentException for a mistake in the options
  public @Nullable KeySource resolve() {
    return resolve(file, command);
  }

  /// Without an option, takes what the environment and its configuration file give to `start`.
  @Nullable KeySource resolve(Map<String, String> environment) {
    if (file != null || command != null) {
      return resolve();
    }
    Settings settings = Settings.load(null, environment);
    return resolve(
        settings.path("store-key-file").orElse(null),
        settings.get("store-key-command").map(Setting::value).orElse(null));
  }

  private static @Nullable KeySource resolve(@Nullable Path file, @Nullable String command) {
    if (file != null && command != null) {
      throw new IllegalArgumentException(
          "--store-key-file and --store-key-command exclude each other");
    }
    if (file != null) {
      return StartCommand.checked("--store-key-file", () -> KeySource.file(file));
    }
    return command == null
        ? null
        : StartCommand.checked("--store-key-command", () -> KeySource.command(command));
  }
}
