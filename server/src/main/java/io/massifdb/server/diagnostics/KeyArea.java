package io.massifdb.server.diagnostics;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;

/// Names the area of a key without revealing the rest, which holds row values.
public final class KeyArea {
  private KeyArea() {}

  public static String of(Key key) {
    if (key.compareTo(Keys.DIRECTORY_START) < 0) {
      return "system";
    }
    if (key.compareTo(Keys.CATALOG_START) < 0) {
      return "directory";
    }
    if (key.compareTo(Keys.TABLES_START) < 0) {
      return "catalog";
    }
    if (GroupKeys.isEdge(key)) {
      return "groups";
    }
    try {
      return key.equals(Keys.TABLES_START) ? "tables" : "table-" + KeyCodec.tableId(key.bytes());
    } catch (RuntimeException _) {
      // A range boundary between two tables need not begin with a whole id.
      return "tables";
    }
  }
}
