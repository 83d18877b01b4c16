package io.massifdb.backup.restore;

import io.massifdb.kvapi.Key;

/// Spreads the ranges of a restore over the nodes that fill them.
public interface RangeScatter {
  /// False while this node is draining, full or damaged.
  boolean takesRanges();

  /// Makes this node the leaseholder of the range that begins at the key, if it can. Blocks.
  void pull(Key start);
}
