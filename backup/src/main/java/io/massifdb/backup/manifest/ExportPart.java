package io.massifdb.backup.manifest;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.List;

/// A span of one index whose changes after `from` a backup exports.
///
/// @param whole whether it also exports the rows as of `from`
/// @param objectId the table, or the database for large objects
/// @param primary whether its entries count as rows
public record ExportPart(
    KeySpan span, Timestamp from, boolean whole, long objectId, boolean primary) {

  /// Clips the parts, which must be in key order, to the bounds.
  public static List<ExportPart> within(List<ExportPart> parts, KeySpan bounds) {
    List<ExportPart> found = new ArrayList<>();
    for (int i = firstEndingAfter(parts, bounds.start()); i < parts.size(); i++) {
      ExportPart part = parts.get(i);
      KeySpan common = part.span.intersect(bounds);
      if (common == null) {
        break;
      }
      found.add(new ExportPart(common, part.from, part.whole, part.objectId, part.primary));
    }
    return found;
  }

  private static int firstEndingAfter(List<ExportPart> parts, Key key) {
    int low = 0;
    int high = parts.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (parts.get(middle).span.end().compareTo(key) > 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /// Returns the span that covers the parts, which must be in key order and not empty.
  public static KeySpan hull(List<ExportPart> parts) {
    return parts.getFirst().span.hull(parts.getLast().span);
  }
}
