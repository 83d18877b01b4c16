package io.massifdb.rangestore.load;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;

/// The spans that splits keep whole where they can.
public final class GroupBlocks {
  private static final KeySpan BELOW = new KeySpan(Key.MIN, GroupKeys.ALL.start());
  private static final KeySpan ABOVE = new KeySpan(GroupKeys.ALL.end(), Key.MAX);

  private GroupBlocks() {}

  /// The keys between the nearest edges of tenant groups on both sides of the key.
  public static KeySpan around(Key key) {
    long group = GroupKeys.group(key);
    if (group != GroupKeys.NONE) {
      return GroupKeys.span(group);
    }
    return BELOW.contains(key) ? BELOW : ABOVE;
  }

  /// The keys of the key's tenant group, or of its table if it has none.
  public static KeySpan groupOrTable(Key key) {
    return GroupKeys.ALL.contains(key) ? around(key) : KeySpan.prefix(Keys.tablePrefix(key));
  }
}
