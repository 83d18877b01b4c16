package io.massifdb.server.command.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Option values from the environment, or else from the configuration file. Option `--gc-ttl` is
/// the variable `MASSIF_GC_TTL` and the key `gc-ttl`. The launcher uses this class before every
/// start, so it loads no library.
public final class Settings {
  private static final String PREFIX = "MASSIF_";

  private final Map<String, String> environment;
  private final Map<String, Setting> file;

  private Settings(Map<String, String> environment, Map<String, Setting> file) {
    this.environment = environment;
    this.file = file;
  }

  /// @param config the option `--config`; null for `MASSIF_CONFIG`, or no file
  /// @throws IllegalArgumentException if the file cannot be read
  public static Settings load(@Nullable Path config, Map<String, String> environment) {
    Path named =
        config != null ? config : variable("config", environment).map(Setting::path).orElse(null);
    return new Settings(environment, named == null ? Map.of() : ConfigFile.read(named));
  }

  /// `key` is the name of an option without its dashes in front.
  public Optional<Setting> get(String key) {
    return variable(key, environment).or(() -> Optional.ofNullable(file.get(key)));
  }

  public boolean hasFile() {
    return !file.isEmpty();
  }

  public Optional<Path> path(String key) {
    return get(key).map(Setting::path);
  }

  private static Optional<Setting> variable(String key, Map<String, String> environment) {
    String name = variableOf(key);
    String value = environment.getOrDefault(name, "").strip();
    return value.isEmpty() ? Optional.empty() : Optional.of(new Setting(value, name, null));
  }

  private static String variableOf(String key) {
    return PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /// Throws for the first key of the file that is not among these.
  public void requireOnly(Collection<String> keys) {
    file.forEach((key, setting) -> {
      if (!keys.contains(key)) {
        throw new IllegalArgumentException(
            "%s: unknown key '%s'; %s"
                .formatted(
                    setting.origin(),
                    key,
                    Spelling.suggestion(key, keys)
                        .map(known -> "did you mean '" + known + "'?")
                        .orElse("the keys are the options of `massif start --help`")));
      }
    });
  }

  /// A warning for each variable that is nearly one of these keys. Other unknown ones are left
  /// alone: the launcher and the shell have theirs, and Kubernetes makes some for each service.
  public List<String> misspelledVariables(Collection<String> keys) {
    List<String> known = keys.stream().map(Settings::variableOf).toList();
    return environment.keySet().stream()
        .filter(name -> name.startsWith(PREFIX) && !known.contains(name))
        .sorted()
        .flatMap(name ->
            Spelling.nearMiss(name, known, name.length() - PREFIX.length())
                .map(near -> name + " is not a setting; did you mean " + near + "?")
                .stream())
        .toList();
  }
}
