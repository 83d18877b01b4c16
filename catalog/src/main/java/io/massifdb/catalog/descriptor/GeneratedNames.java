package io.massifdb.catalog.descriptor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.Predicate;

/// Names the indexes, constraints and sequences that a statement leaves unnamed. Migration tools
/// refer to them later, so the names match PostgreSQL's, including its truncation.
public final class GeneratedNames {
  /// PostgreSQL cuts longer names.
  public static final int NAME_BYTES_MAX = 63;

  private GeneratedNames() {}

  /// Returns `owner_columns_label`, with the smallest numeric suffix that makes it unused.
  public static String choose(
      String owner, List<String> columns, String label, Predicate<String> isTaken) {
    for (int i = 0; ; i++) {
      String name = join(owner, String.join("_", columns), i == 0 ? label : label + i);
      if (!isTaken.test(name)) {
        return name;
      }
    }
  }

  /// Shortens the longer of the first two parts until the name fits. The label is never cut.
  private static String join(String owner, String columns, String label) {
    int separators = columns.isEmpty() ? 1 : 2;
    int room = NAME_BYTES_MAX - bytes(label) - separators;
    int ownerBytes = bytes(owner);
    int columnBytes = bytes(columns);
    while (ownerBytes + columnBytes > room) {
      if (ownerBytes > columnBytes) {
        ownerBytes--;
      } else {
        columnBytes--;
      }
    }
    String middle = columns.isEmpty() ? "" : "_" + prefix(columns, columnBytes);
    return prefix(owner, ownerBytes) + middle + "_" + label;
  }

  /// Returns the longest prefix of whole characters that fits.
  private static String prefix(String text, int bytesMax) {
    if (bytes(text) <= bytesMax) {
      return text;
    }
    int end = 0;
    while (end < text.length()) {
      int next = text.offsetByCodePoints(end, 1);
      if (bytes(text.substring(0, next)) > bytesMax) {
        break;
      }
      end = next;
    }
    return text.substring(0, end);
  }

  private static int bytes(String text) {
    return text.getBytes(UTF_8).length;
  }
}
