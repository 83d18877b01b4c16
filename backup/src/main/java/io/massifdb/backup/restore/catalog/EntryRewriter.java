package io.massifdb.backup.restore.catalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.ddl.store.LargeObjectKeys;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyReader;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.SortedEntries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Converts the entries of one index in a backup into those of the restored index. Most only get a
/// new prefix. Two kinds of columns change as well:
///
/// - Values of `regclass` and similar types get their objects' new ids, unless a generated column
///   or an index expression was computed from the old id.
/// - The hidden key of a table without a primary key is shifted below zero. Nodes hold blocks of
///   positive numbers for new rows and write under them without a check, so no counter could be
///   raised in time on all of them.
public final class EntryRewriter {
  /// No cluster allocates this many hidden keys. The shift lets a row be restored 32,767 times in
  /// succession.
  private static final long ROW_ID_SHIFT = 1L << 48;

  private final Key oldPrefix;
  private final Key newPrefix;
  private final boolean holdsRows;
  private final @Nullable Columns columns;

  /// Computes the new value of an entry in which no column changes.
  private final BiFunction<Key, byte[], byte[]> values;

  /// @param changed by ordinal, the function that converts a non-NULL value; null if the column is
  ///   unchanged
  private record Columns(
      IndexLayout layout,
      List<@Nullable UnaryOperator<Object>> changed,
      boolean inValue,
      boolean keepsOrder) {}

  private EntryRewriter(
      byte[] oldPrefix,
      byte[] newPrefix,
      boolean holdsRows,
      @Nullable Columns columns,
      BiFunction<Key, byte[], byte[]> values) {
    this.values = values;
    this.oldPrefix = new Key(oldPrefix);
    this.newPrefix = new Key(newPrefix);
    this.holdsRows = holdsRows;
    this.columns = columns;
  }

  /// Returns, in key order, a rewriter for each index of the tables and for the large objects of
  /// each database.
  ///
  /// @param owners the tables and databases, with the backup's ids
  /// @param shiftsRowIds false if this cluster has allocated the hidden keys, and so never repeats
  ///   them
  public static List<EntryRewriter> of(List<Descriptor> owners, IdMap ids, boolean shiftsRowIds) {
    List<EntryRewriter> all = new ArrayList<>();
    for (Descriptor owner : owners) {
      if (owner instanceof TableDescriptor table) {
        all.addAll(ofTable(table, ids, shiftsRowIds));
      } else {
        all.add(ofLargeObjects(owner.id(), ids));
      }
    }
    all.sort(Comparator.comparing(it -> it.oldPrefix));
    return all;
  }

  private static EntryRewriter ofLargeObjects(long databaseId, IdMap ids) {
    KeySpan entries = LargeObjectKeys.entries(databaseId);
    return new EntryRewriter(
        KeyCodec.tablePrefix(StorageId.ungrouped(databaseId)),
        KeyCodec.tablePrefix(ids.storageId(databaseId)),
        false,
        null,
        (key, value) -> entries.contains(key) ? withNewRoles(value, ids) : value);
  }

  private static byte[] withNewRoles(byte[] stored, IdMap ids) {
    LongPredicate isMapped = id -> ids.exists(id) || ids.isRenumbered(id);
    // The id of a missing role may belong to another role in this cluster.
    LongPredicate isKnown = isMapped.or(id -> id < SystemSchemas.FIRST_USER_OID);
    LongUnaryOperator newId = id -> isMapped.test(id) ? ids.id(id) : id;
    LargeObjectEntry entry = LargeObjectEntry.decode(stored).keepingRoles(isKnown);
    long owner = entry.ownerId();
    if (owner != 0) {
      entry = entry.withOwner(isKnown.test(owner) ? newId.applyAsLong(owner) : 0);
    }
    return entry.withPrivileges(Each.map(entry.privileges(), it -> it.renumbered(newId))).encode();
  }

  private static List<EntryRewriter> ofTable(
      TableDescriptor table, IdMap ids, boolean shiftsRowIds) {
    Renumbering renumbering = new Renumbering(ids::id, _ -> null);
    List<@Nullable UnaryOperator<Object>> changed = new ArrayList<>();
    Set<Integer> reordering = new TreeSet<>();
    for (ColumnDescriptor column : table.columns()) {
      if (shiftsRowIds && table.hasImplicitKey() && table.primary().uses(column.id())) {
        changed.add(rowId -> Math.subtractExact((Long) rowId, ROW_ID_SHIFT));
      } else if (TypeParts.holdsIds(column.type()) && !isComputedFrom(column, table)) {
        reordering.add(changed.size());
        changed.add(value -> requireNonNull(renumbering.value(value, column.type())));
      } else {
        changed.add(null);
      }
    }
    List<EntryRewriter> rewriters = new ArrayList<>();
    for (IndexLayout index : TableLayout.of(table, "").indexes()) {
      boolean inKey = Each.any(index.keyOrdinals(), it -> changed.get(it) != null);
      boolean inValue = Each.any(index.valueOrdinals(), it -> changed.get(it) != null);
      boolean keepsOrder =
          Collections.disjoint(reordering, index.keyOrdinals())
              && Collections.disjoint(reordering, index.suffixOrdinals());
      rewriters.add(
          new EntryRewriter(
              KeyCodec.indexPrefix(table.storageId(), index.indexId()),
              KeyCodec.indexPrefix(ids.storageId(table.id()), index.indexId()),
              index.primary(),
              inKey || inValue ? new Columns(index, changed, inValue, keepsOrder) : null,
              (_, value) -> value));
    }
    return rewriters;
  }

  /// Warns of the columns whose values keep the ids that objects had in the backup.
  public static List<String> remarks(Selection selection) {
    List<String> remarks = new ArrayList<>();
    for (TableDescriptor table : selection.storedTables()) {
      for (ColumnDescriptor column : table.visibleColumns()) {
        if (TypeParts.holdsIds(column.type()) && isComputedFrom(column, table)) {
          remarks.add(
              ("column \"%s\" of table \"%s\" keeps the oids of the backup, because a generated"
                   + " column or an index was computed from them; the objects have new oids, so set"
                   + " its values again")
                  .formatted(column.name(), table.name()));
        }
      }
    }
    return remarks;
  }

  private static boolean isComputedFrom(ColumnDescriptor column, TableDescriptor table) {
    return Each.any(
        table.columns(),
        it ->
            it.isGenerated()
                && !it.isComputedOnRead()
                && StoredText.ownColumns(Objects.requireNonNullElse(it.defaultSql(), ""))
                    .contains(column.id()));
  }

  /// Returns the backup's keys that this rewriter converts.
  public KeySpan span() {
    return KeySpan.prefix(oldPrefix);
  }

  /// Whether the index is a table's primary one.
  public boolean holdsRows() {
    return holdsRows;
  }

  public boolean keepsOrder() {
    return columns == null || columns.keepsOrder();
  }

  /// Returns a split point for the restored index at or near the new position of the key.
  public Key splitPoint(Key key) {
    if (!key.startsWith(oldPrefix) || key.equals(oldPrefix)) {
      return newPrefix;
    }
    return moved(columns == null ? key : withKeyColumnsChanged(key, columns));
  }

  public void rewrite(Key key, byte[] value, SortedEntries.Visitor into) {
    Columns changing = columns;
    if (changing == null) {
      into.visit(moved(key), values.apply(key, value));
    } else if (!changing.inValue()) {
      into.visit(moved(withKeyColumnsChanged(key, changing)), value);
    } else {
      @Nullable Object[] row = new @Nullable Object[changing.changed().size()];
      changing.layout().decode(key.bytes(), value, row);
      for (int i = 0; i < row.length; i++) {
        row[i] = changed(row[i], i, changing);
      }
      into.visit(moved(withKeyColumnsChanged(key, changing)), changing.layout().value(row));
    }
  }

  private static Key withKeyColumnsChanged(Key key, Columns columns) {
    IndexLayout layout = columns.layout();
    KeyReader in = new KeyReader(key.bytes());
    KeyWriter out = new KeyWriter().writeId(in.readId()).writeId(in.readId());
    int count = layout.keyColumns().size();
    // A unique entry with a NULL ends with the primary key.
    for (int i = 0;
        i < count + layout.suffixColumns().size() && in.position() < key.length();
        i++) {
      KeyColumn column =
          i < count ? layout.keyColumns().get(i) : layout.suffixColumns().get(i - count);
      int ordinal =
          i < count ? layout.keyOrdinals().get(i) : layout.suffixOrdinals().get(i - count);
      int start = in.position();
      Object old = in.read(column);
      boolean isTerm = i == 0 && !layout.isOrdered();
      if (isTerm || columns.changed().get(ordinal) == null) {
        // The bytes are copied, because a sort key may be that of another ICU.
        out.writeRaw(Arrays.copyOfRange(key.bytes(), start, in.position()));
      } else {
        out.write(changed(old, ordinal, columns), column);
      }
    }
    return new Key(out.toBytes());
  }

  private static @Nullable Object changed(@Nullable Object value, int ordinal, Columns columns) {
    UnaryOperator<Object> change = columns.changed().get(ordinal);
    return value == null || change == null ? value : change.apply(value);
  }

  private Key moved(Key key) {
    int rest = key.length() - oldPrefix.length();
    byte[] bytes = Arrays.copyOf(newPrefix.bytes(), newPrefix.length() + rest);
    System.arraycopy(key.bytes(), oldPrefix.length(), bytes, newPrefix.length(), rest);
    return new Key(bytes);
  }
}
