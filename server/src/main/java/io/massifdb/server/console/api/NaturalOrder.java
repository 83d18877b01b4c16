package io.massifdb.server.console.api;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Sorts names with the numbers in them by value, so that `orders_2` comes before `orders_10`.
final class NaturalOrder {
  private static final Pattern NUMBER = Pattern.compile("0*([0-9]+)");

  private record Keyed(String key, Map<String, @Nullable Object> row) {}

  private NaturalOrder() {}

  /// Rows whose names differ only in leading zeros keep their order.
  static List<Map<String, @Nullable Object>> sorted(
      List<Map<String, @Nullable Object>> rows, String... columns) {
    return rows.stream()
        .map(row -> new Keyed(key(row, columns), row))
        .sorted(Comparator.comparing(Keyed::key))
        .map(Keyed::row)
        .toList();
  }

  /// Each number gets its length in front, and then sorts as text.
  private static String key(Map<String, @Nullable Object> row, String... columns) {
    StringBuilder names = new StringBuilder();
    for (String column : columns) {
      names.append(row.get(column)).append('\0');
    }
    return NUMBER.matcher(names).replaceAll(it -> (1000 + it.group(1).length()) + it.group(1));
  }
}
