package io.massifdb.sqlengine.execution.portal;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.SpanningTable;
import io.massifdb.execution.access.RowMoves;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.DeferredWork;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.txnlayer.StatementView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tells what the transaction has done to a cursor's rows since the cursor was opened.
final class FetchedKeys implements AutoCloseable {
  private static final int KEPT_MOVES = 10_000;

  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final CatalogSnapshot opened;
  private final RowMoves.Watch watch;

  /// The key of the row last looked up, by table id.
  private final Map<Long, Asked> lastAsked = new HashMap<>();

  private long forgottenUpTo;

  private record Asked(long position, List<@Nullable Object> key) {}

  private record StoredKey(TableDescriptor leaf, Key key) {}

  private record Chain(TableDescriptor leaf, List<RowMoves.Move> moves) {}

  FetchedKeys(
      KvTransaction kv, CatalogView catalogView, DeferredWork deferredWork, CursorShape shape) {
    this.kv = kv;
    this.catalogView = catalogView;
    this.opened = catalogView.catalog();
    Set<Long> watched = new HashSet<>();
    for (int id : shape.keyTables()) {
      // No row ever takes or changes a hidden row number.
      leaves(id).stream()
          .filter(it -> !it.hasImplicitKey() || shape.lockedTables().contains(id))
          .forEach(it -> watched.add(it.id()));
    }
    this.watch = deferredWork.rowMoves().watch(watched);
  }

  private List<TableDescriptor> leaves(long tableId) {
    return PartitionTree.leaves(opened, scanned(opened, tableId));
  }

  private static TableDescriptor scanned(CatalogSnapshot catalog, long tableId) {
    return SpanningTable.of(catalog, catalog.table(tableId).orElseThrow());
  }

  /// Returns the current key of a fetched row, or NULLs if the row is gone.
  ///
  /// @param mayRepeatRows whether the cursor can return one row at several positions
  List<@Nullable Object> current(
      long tableId, List<@Nullable Object> fetched, long position, boolean mayRepeatRows) {
    requireFollowed(tableId, position);
    pass(tableId, fetched, position, mayRepeatRows);
    return moved(tableId, fetched);
  }

  /// Whether the transaction has updated or deleted the row that a locking cursor is about to
  /// return.
  boolean wasChanged(long tableId, List<@Nullable Object> key, StatementView view) {
    return Each.any(storedKeys(tableId, key), it -> view.wasOverwritten(it.key(), kv.open()));
  }

  /// Forgets earlier key changes. A locking cursor returns only unchanged rows, so they cannot
  /// affect its new row.
  void reachedUnchanged(long position) {
    if (watch.restart()) {
      forgottenUpTo = position - 1;
    }
  }

  private void pass(
      long tableId, List<@Nullable Object> fetched, long position, boolean mayRepeatRows) {
    Asked before = lastAsked.put(tableId, new Asked(position, fetched));
    // Forget the moves of passed rows, so that a loop that updates every row's key stays within the
    // limit.
    if (watch.size() > KEPT_MOVES
        && !mayRepeatRows
        && before != null
        && before.position() < position) {
      Chain passed = chain(tableId, before.key());
      if (passed != null) {
        passed.moves().forEach(watch::forget);
        forgottenUpTo = before.position();
      }
    }
  }

  private List<@Nullable Object> moved(long tableId, List<@Nullable Object> fetched) {
    Chain chain = chain(tableId, fetched);
    if (chain == null) {
      return fetched;
    }
    List<@Nullable Object> newKey = chain.moves().getLast().newKey();
    if (newKey == null) {
      return Collections.nCopies(fetched.size(), null);
    }
    List<@Nullable Object> current = new ArrayList<>(fetched);
    List<Integer> places = places(tableId, chain.leaf());
    for (int i = 0; i < places.size(); i++) {
      current.set(places.get(i), newKey.get(i));
    }
    return current;
  }

  private void requireFollowed(long tableId, long position) {
    CatalogSnapshot now = catalogView.catalog();
    String name = opened.table(tableId).orElseThrow().name();
    if (now != opened && !primaries(now, tableId).equals(primaries(opened, tableId))) {
      throw new SqlException(
          SqlState.OBJECT_IN_USE,
          "table \"%s\" was truncated, rewritten or repartitioned after the cursor was opened"
              .formatted(name));
    }
    if (!watch.isReliable() || position <= forgottenUpTo) {
      throw tooManyChanges(tableId);
    }
  }

  private SqlException tooManyChanges(long tableId) {
    return new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "cannot follow a row of table \"%s\", because too many have changed since the cursor was opened"
                .formatted(opened.table(tableId).orElseThrow().name()))
        .withHint("Declare the cursor FOR UPDATE and fetch forward only.");
  }

  private static List<List<Long>> primaries(CatalogSnapshot catalog, long tableId) {
    return Each.map(
        PartitionTree.leaves(catalog, scanned(catalog, tableId)),
        it -> List.of(it.id(), (long) it.primary().id()));
  }

  /// Returns null if the row has not moved.
  private @Nullable Chain chain(long tableId, List<@Nullable Object> key) {
    return storedKeys(tableId, key).stream()
        .map(it -> new Chain(it.leaf(), watch.follow(it.key())))
        .filter(it -> !it.moves().isEmpty())
        .findFirst()
        .orElse(null);
  }

  /// Returns the keys that the row may have in each leaf partition in which rows were changed.
  private List<StoredKey> storedKeys(long tableId, List<@Nullable Object> key) {
    if (watch.primaries().isEmpty()) {
      return List.of();
    }
    List<StoredKey> stored = new ArrayList<>();
    int oid = keyNames(tableId).indexOf(Partitioning.TABLE_OID);
    for (TableDescriptor leaf : leaves(tableId)) {
      IndexLayout primary = watch.primaries().get(leaf.id());
      if (primary == null || (oid >= 0 && !Long.valueOf(leaf.id()).equals(key.get(oid)))) {
        continue;
      }
      List<@Nullable Object> values = new ArrayList<>();
      places(tableId, leaf).forEach(place -> values.add(key.get(place)));
      if (!values.contains(null)) {
        stored.add(new StoredKey(leaf, primary.keyOf(values)));
      }
    }
    return Collections.unmodifiableList(stored);
  }

  /// Returns the positions of the leaf's primary key columns within a fetched key.
  private List<Integer> places(long tableId, TableDescriptor leaf) {
    List<String> names = keyNames(tableId);
    TableDescriptor table = scanned(opened, tableId);
    return Each.map(
        table.hasLeaves() ? PartitionTree.keyNames(table, leaf) : names, names::indexOf);
  }

  private List<String> keyNames(long tableId) {
    TableDescriptor table = scanned(opened, tableId);
    return Each.map(PartitionTree.rowKey(opened, table), id -> table.column(id).name());
  }

  @Override
  public void close() {
    watch.close();
  }
}
