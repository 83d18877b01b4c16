package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.port.RowBlock;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges the upper layers of an {@link MvccScan}, own writes and intents that count as values, into
 * the committed rows of a {@link CachedScan}. It cuts a block only where a row of the layers lies.
 */
final class LayeredRows implements CachedScan.Rows {
  private final NavigableMap<Key, KeyValue> layer;
  private final CachedScan.Rows rows;

  /** Where the receiver had enough, if that was before the end of what the scan handed over. */
  private @Nullable Key stop;

  /**
   * @param layer loses its entries as they are passed on; one without a value hides a row
   */
  LayeredRows(NavigableMap<Key, KeyValue> layer, CachedScan.Rows rows) {
    this.layer = layer;
    this.rows = rows;
  }

  @Override
  public boolean accept(Key key, byte[] value) {
    if (layer.isEmpty() || key.compareTo(layer.firstKey()) < 0) {
      return rows.accept(key, value);
    }
    boolean isHidden = layer.containsKey(key);
    return passBelow(key.next()) || (!isHidden && rows.accept(key, value));
  }

  @Override
  public boolean accept(RowBlock block, int from, int to) {
    int row = from;
    while (row < to) {
      int upper = layer.isEmpty() ? to : block.ceiling(layer.firstKey().bytes(), row);
      if (upper >= to) {
        return rows.accept(block, row, to);
      }
      Key key = layer.firstKey();
      if (row < upper && rows.accept(block, row, upper)) {
        stop = key;
        return true;
      }
      if (passBelow(key.next())) {
        return true;
      }
      row = Arrays.equals(block.keys()[upper], key.bytes()) ? upper + 1 : upper;
    }
    return false;
  }

  /**
   * Passes on what the layers have behind the last committed row, and returns where the scan ended.
   *
   * @param end all committed rows below it were handed over
   */
  Key finish(Key end) {
    if (stop == null) {
      passBelow(end);
    }
    return stop == null ? end : stop;
  }

  /** Returns whether the receiver has enough. */
  private boolean passBelow(Key end) {
    while (!layer.isEmpty() && layer.firstKey().compareTo(end) < 0) {
      Map.Entry<Key, KeyValue> upper = layer.pollFirstEntry();
      byte[] value = upper.getValue().value();
      if (value != null && rows.accept(upper.getKey(), value)) {
        stop = upper.getKey().next();
        return true;
      }
    }
    return false;
  }
}
