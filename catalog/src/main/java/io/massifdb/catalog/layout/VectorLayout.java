package io.massifdb.catalog.layout;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.expression.nearest.Nearness;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import org.jspecify.annotations.Nullable;

/// A vector index: a tree of k-means *cells* whose leaves list the rows, and the *pending entries*
/// of rows that have changed since the tree last saw them (ADR 0162).
///
/// @param ordinal of the indexed column
/// @param cellSizeMax a cell with more members is split
/// @param lists the `lists` of an `ivfflat` index, which scale `ivfflat.probes`; 0 for `hnsw`
public record VectorLayout(
    VectorKeys keys, int ordinal, SqlType type, Nearness nearness, int cellSizeMax, int lists) {
  /// The root holds one point for each child, so it is read quickly only while points are small.
  public static final int DIMENSIONS_MAX = 4000;

  private static final int CELL_SIZE_DEFAULT = 256;
  private static final int LISTS_DEFAULT = 100;

  static VectorLayout of(TableDescriptor table, IndexDescriptor index, IndexMethod method) {
    int column = index.columnIds().getFirst();
    return new VectorLayout(
        new VectorKeys(
            new Key(KeyCodec.indexPrefix(table.storageId(), index.id())),
            new Key(KeyCodec.indexPrefix(table.storageId(), table.primary().id()))),
        table.ordinal(column),
        table.column(column).type(),
        method.nearness(),
        option(method, StorageParameter.MAX_CELL_SIZE, CELL_SIZE_DEFAULT),
        method.name().equals(VectorClasses.IVFFLAT)
            ? option(method, StorageParameter.LISTS, LISTS_DEFAULT)
            : 0);
  }

  private static int option(IndexMethod method, String name, int absent) {
    String value = method.options().values().get(name);
    return value == null ? absent : (int) Math.rint(Double.parseDouble(value));
  }

  public int dimensions() {
    return type.precision();
  }

  /// Every search reads the whole root, but a wide one saves it a level.
  public int rootSizeMax() {
    return 4 * cellSizeMax;
  }

  /// Returns null if the index does not list the value.
  public float @Nullable [] point(@Nullable Object value) {
    return nearness.point(value, type.kind(), dimensions());
  }

  /// Returns the pending entry of a row that has got this value, or null if it needs none.
  ///
  /// @param stamp tells the writer's entry from those of the row's other writers
  public @Nullable KeyValue added(Key row, @Nullable Object value, long stamp) {
    float[] point = point(value);
    return point == null ? null : new KeyValue(keys.added(stamp, row), PointCodes.exact(point));
  }
}
