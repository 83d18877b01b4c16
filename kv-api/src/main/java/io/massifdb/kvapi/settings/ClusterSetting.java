package io.massifdb.kvapi.settings;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The key of a cluster setting. Its owner declares it as a constant and reads the value with
/// [ClusterSettings#get] each time it is needed. Bounds are included. Immutable.
public final class ClusterSetting<T extends Comparable<T>> {
  private record Type<T>(String name, Function<String, T> reader, Function<T, String> writer) {}

  private final String name;
  private final Type<T> type;
  private final T defaultValue;
  private final @Nullable T min;
  private final @Nullable T max;
  private final String description;

  private ClusterSetting(
      String name, Type<T> type, T defaultValue, @Nullable T min, @Nullable T max, String text) {
    if (!name.matches("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)*")) {
      throw new IllegalArgumentException("no name of a cluster setting: " + name);
    }
    this.name = name;
    this.type = type;
    this.min = min;
    this.max = max;
    this.defaultValue = checked(defaultValue);
    this.description = text;
  }

  public static ClusterSetting<Boolean> bool(String name, boolean value, String description) {
    Type<Boolean> type = new Type<>("boolean", SettingText::readBoolean, String::valueOf);
    return new ClusterSetting<>(name, type, value, null, null, description);
  }

  public static ClusterSetting<Long> integer(
      String name, long value, long min, long max, String description) {
    Type<Long> type = new Type<>("integer", SettingText::readInteger, String::valueOf);
    return new ClusterSetting<>(name, type, value, min, max, description);
  }

  public static ClusterSetting<Double> decimal(
      String name, double value, double min, double max, String description) {
    Type<Double> type = new Type<>("decimal", SettingText::readDecimal, String::valueOf);
    return new ClusterSetting<>(name, type, value, min, max, description);
  }

  /// A number of bytes, written as `64MiB`.
  public static ClusterSetting<Long> bytes(
      String name, long value, long min, long max, String description) {
    Type<Long> type = new Type<>("size", SettingText::readSize, SettingText::writeSize);
    return new ClusterSetting<>(name, type, value, min, max, description);
  }

  /// Written as `1h30m`.
  public static ClusterSetting<Duration> duration(
      String name, Duration value, Duration min, Duration max, String description) {
    Type<Duration> type =
        new Type<>("duration", SettingText::readDuration, SettingText::writeDuration);
    return new ClusterSetting<>(name, type, value, min, max, description);
  }

  /// One of some words in lower case.
  public static ClusterSetting<String> choice(
      String name, String value, List<String> words, String description) {
    Function<String, String> reader =
        text -> {
          String word = text.toLowerCase(Locale.ROOT);
          if (!words.contains(word)) {
            throw new IllegalArgumentException(
                "'" + text + "' is not one of " + String.join(", ", words));
          }
          return word;
        };
    return new ClusterSetting<>(
        name, new Type<>("choice", reader, word -> word), value, null, null, description);
  }

  public String name() {
    return name;
  }

  public String typeName() {
    return type.name();
  }

  public T defaultValue() {
    return defaultValue;
  }

  public @Nullable T min() {
    return min;
  }

  public @Nullable T max() {
    return max;
  }

  public String description() {
    return description;
  }

  /// @throws IllegalArgumentException if the text is no value of this type, or out of bounds
  public T parse(String text) {
    return checked(type.reader().apply(text.strip()));
  }

  public String format(T value) {
    return type.writer().apply(value);
  }

  public String normalise(String text) {
    return format(parse(text));
  }

  private T checked(T value) {
    if (min != null && max != null && (value.compareTo(min) < 0 || value.compareTo(max) > 0)) {
      throw new IllegalArgumentException(
          "%s is not between %s and %s".formatted(format(value), format(min), format(max)));
    }
    return value;
  }

  @Override
  public String toString() {
    return name;
  }
}
