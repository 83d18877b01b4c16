package io.massifdb.backup.manifest;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.List;

/**
 * Keys of one index that a backup exports: their changes after {@code from}.
 *
 * @param whole also the rows as they were at {@code from}
 * @param objectId of the table, or of the database for large objects
 * @param primary its entries count as rows
 */
public record ExportPart(
    KeySpan span, Timestamp from, boolean whole, long objectId, boolean primary) {

  /** What lies within the bounds of parts that are in key order. */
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

  /** Of at least one part, in key order. */
  public static KeySpan hull(List<ExportPart> parts) {
    return parts.getFirst().span.hull(parts.getLast().span);
  }
}
