package io.massifdb.execution.write.row;

import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.HeldWrites;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The index entries of a large statement, which wait in a sorter until it ends (ADR 0130). In the
/// order of their rows, the entries of every flush would be scattered over the whole index.
///
/// The statement's own reads do not see its writes, so only its checks could miss an entry.
/// [RowWriter] therefore writes at once whatever a check may read. If a routine is about to run a
/// statement, the transaction releases the entries early, and later ones no longer wait.
public final class WaitingEntries implements HeldWrites, AutoCloseable {
  /// Longer runs save little in merging.
  private static final long SORT_BYTES_MAX = 32 << 20;

  /// The first inserted keys are also kept in a set, up to this size. A short COPY can then name
  /// the line that repeats one of them.
  private static final long FIRST_KEYS_BYTES_MAX = 4 << 20;

  private static final int KEY_OVERHEAD_BYTES = 64;
  private static final long INSERT_BYTES_MAX = 1 << 20;

  /// Rows must ascend for so many bytes before their order counts as the order of the load.
  private static final long LEADING_BYTES_MAX = 4 << 20;

  private final DataWrites data;
  private final DataWrites.Buffer buffer;

  /// Whether the inserted keys are checked only because [#release] waits for that.
  private final boolean awaitsChecks;

  private final Workspace workspace;
  private final boolean takesUniqueKeys;
  private final long leadingBytesMax;
  private final EntrySorter writes;

  /// The entries whose keys must be free.
  private final EntrySorter inserts;

  private final Map<Long, Target> targets = new TreeMap<>();
  private final Set<Key> firstKeys = new HashSet<>();
  private long firstKeysBytes;
  private long leadingBytes;
  private boolean released;
  private @Nullable RuntimeException failure;

  /// What becomes of the entries under unique keys.
  public enum UniqueKeys {
    /// A check of the statement may read them.
    AT_ONCE,
    WAIT,
    /// They wait although the transaction checks each inserted key at once. The keys are flushed
    /// with conditions instead, which saves a locking read of each.
    WAIT_WITH_CHECKS
  }

  private enum RowOrder {
    UNKNOWN,
    ASCENDING,
    MIXED
  }

  private static final class Target {
    final TableLayout table;
    Key highestRow = Key.MIN;
    RowOrder order = RowOrder.UNKNOWN;

    /// The first rows, which ascend and wait while the order is unknown.
    List<KeyValue> leading = new ArrayList<>();

    long leadingBytes;

    Target(TableLayout table) {
      this.table = table;
    }
  }

  private WaitingEntries(
      DataWrites data, DataWrites.Buffer buffer, Workspace workspace, UniqueKeys uniqueKeys) {
    this.awaitsChecks = uniqueKeys == UniqueKeys.WAIT_WITH_CHECKS;
    this.data = awaitsChecks ? data.checking(/* late= */ true) : data;
    this.buffer = buffer;
    this.workspace = workspace;
    this.takesUniqueKeys = uniqueKeys != UniqueKeys.AT_ONCE;
    long bytes = Math.min(SORT_BYTES_MAX, workspace.memory().operatorBytes() / 4);
    this.leadingBytesMax = Math.min(LEADING_BYTES_MAX, bytes);
    this.writes = new EntrySorter(workspace.memory(), bytes, workspace.spill());
    this.inserts = new EntrySorter(workspace.memory(), bytes, workspace.spill());
  }

  /// Makes the transaction's row writers use the result. Returns null if entries wait already, as
  /// those of a partitioned table do when a leaf is written, or if the access cannot hold any.
  public static @Nullable WaitingEntries begin(
      DataAccess data, Workspace workspace, UniqueKeys uniqueKeys) {
    DataWrites.Buffer buffer = data.writes().buffer();
    if (buffer == null || buffer.held() != null) {
      return null;
    }
    WaitingEntries waiting = new WaitingEntries(data.writes(), buffer, workspace, uniqueKeys);
    buffer.hold(waiting);
    return waiting;
  }

  static @Nullable WaitingEntries of(DataAccess data) {
    DataWrites.Buffer buffer = data.writes().buffer();
    return buffer != null && buffer.held() instanceof WaitingEntries waiting ? waiting : null;
  }

  boolean takesUniqueKeys() {
    return takesUniqueKeys;
  }

  /// @param value null deletes the entry
  void write(Key key, byte @Nullable [] value) {
    writes.add(key, value);
  }

  /// Takes an entry whose key must be free.
  ///
  /// @throws SqlException 23505, if that is known already
  void insert(TableLayout table, IndexLayout index, KeyValue entry) {
    Target target = targets.get(table.tableId());
    if (target == null) {
      target = new Target(table);
      targets.put(table.tableId(), target);
    }
    Key key = entry.key();
    if (firstKeysBytes < FIRST_KEYS_BYTES_MAX) {
      firstKeysBytes += KEY_OVERHEAD_BYTES + key.length();
      if (!firstKeys.add(key)) {
        throw duplicate(key);
      }
    }
    if (index.primary() && target.order != RowOrder.MIXED) {
      insertRow(target, entry);
    } else {
      inserts.add(key, entry.value());
    }
  }

  /// Most loads bring their rows in order, and sorting would only copy them. But in a mixed load
  /// the few rows that ascend lie far apart. Written early, they would form a run of intents across
  /// the table, and all other rows would become single intents inside it.
  private void insertRow(Target target, KeyValue row) {
    if (row.key().compareTo(target.highestRow) <= 0) {
      if (target.order == RowOrder.UNKNOWN) {
        settle(target, RowOrder.MIXED);
      }
      inserts.add(row.key(), row.value());
      return;
    }
    target.highestRow = row.key();
    if (target.order == RowOrder.ASCENDING) {
      data.insert(List.of(row), this::duplicate);
      return;
    }
    long bytes = KEY_OVERHEAD_BYTES + bytesOf(row);
    target.leading.add(row);
    target.leadingBytes += bytes;
    leadingBytes += bytes;
    if (leadingBytes >= leadingBytesMax) {
      settle(
          Collections.max(targets.values(), comparingLong(it -> it.leadingBytes)),
          RowOrder.ASCENDING);
    }
  }

  private void settle(Target target, RowOrder order) {
    Iterator<KeyValue> rows = target.leading.iterator();
    target.order = order;
    target.leading = List.of();
    leadingBytes -= target.leadingBytes;
    target.leadingBytes = 0;
    if (order == RowOrder.MIXED) {
      rows.forEachRemaining(row -> inserts.add(row.key(), row.value()));
    } else {
      forEachGroup(() -> rows.hasNext() ? rows.next() : null, this::insertGroup);
    }
  }

  private void insertGroup(List<KeyValue> entries) {
    data.insert(entries, this::duplicate);
  }

  private static long bytesOf(KeyValue entry) {
    byte[] value = entry.value();
    return entry.key().length() + (value == null ? 0L : value.length);
  }

  private SqlException duplicate(Key key) {
    return DuplicateKeys.error(requireNonNull(tableOf(key)), key, workspace.evaluation());
  }

  private @Nullable TableLayout tableOf(Key key) {
    for (Target target : targets.values()) {
      if (Each.any(target.table.indexes(), index -> index.span().contains(key))) {
        return target.table;
      }
    }
    return null;
  }

  /// Returns the statement's error for a flush that has failed at any of its reads or writes.
  public RuntimeException errorFor(ConditionFailedException failed) {
    return tableOf(failed.key()) == null ? failed : duplicate(failed.key());
  }

  /// Writes the entries. The statement must call it before it succeeds.
  ///
  /// @throws SqlException 23505
  public void finish() {
    if (failure != null) {
      // A routine has caught the error of an early release, which left the indexes incomplete.
      throw failure;
    }
    if (isHeld()) {
      buffer.hold(null);
      release();
    }
    if (!released) {
      throw new AssertionError("the index entries of a running statement were dropped");
    }
  }

  @Override
  public void release() {
    try {
      for (Target target : targets.values()) {
        settle(target, RowOrder.ASCENDING);
      }
      forEachGroup(inserts.cursor(), this::insertGroup);
      forEachGroup(
          writes.cursor(),
          entries ->
              entries.forEach(it -> data.write(DataWrites.Kind.ENTRY, it.key(), it.value())));
      if (awaitsChecks) {
        buffer.flush();
      }
      released = true;
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  private void forEachGroup(Supplier<@Nullable KeyValue> sorted, Consumer<List<KeyValue>> action) {
    for (KeyValue entry = sorted.get(); entry != null; ) {
      workspace.evaluation().checkCancelled();
      List<KeyValue> group = new ArrayList<>();
      long bytes = 0;
      while (entry != null && group.size() < Batch.CAPACITY && bytes < INSERT_BYTES_MAX) {
        bytes += bytesOf(entry);
        group.add(entry);
        entry = sorted.get();
      }
      action.accept(group);
    }
  }

  @SuppressWarnings("ReferenceEquality") // a later statement may hold entries of its own
  private boolean isHeld() {
    return buffer.held() == this;
  }

  /// Discards the entries of a statement that has failed.
  @Override
  public void close() {
    if (isHeld()) {
      buffer.hold(null);
    }
    try (writes) {
      inserts.close();
    }
  }
}
