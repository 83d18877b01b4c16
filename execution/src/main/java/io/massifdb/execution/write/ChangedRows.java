package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.spill.KeySet;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The primary keys of the rows that a statement has inserted, updated or deleted. Its reads show
/// the table as it was, so this is how its parts avoid changing a row twice. Keys are kept only for
/// tables where that can happen.
public final class ChangedRows implements AutoCloseable {
  private final ExecutionContext context;
  private final Map<Long, Object> firstWriters = new TreeMap<>();
  private final Set<Long> tracked = new TreeSet<>();
  private final List<PartitionWriter> partitionWriters = new ArrayList<>();
  private @Nullable KeySet keys;

  private record PartitionWriter(Set<Long> leaves, Object part) {}

  public ChangedRows(ExecutionContext context) {
    this.context = context;
  }

  /// Registers a part of the statement that writes to the table. All parts do so before the first
  /// one runs.
  ///
  /// @param part its identity; the clauses of a MERGE are one part, since their rows are disjoint
  @SuppressWarnings("ReferenceEquality") // equal plans are different parts
  public void addWriter(TableLayout table, Object part) {
    if (firstWriters.computeIfAbsent(table.tableId(), _ -> part) != part) {
      track(table);
    }
  }

  /// Like `addWriter`, for a part that may write to any of these partitions.
  public void addWriter(Set<Long> leaves, Object part) {
    partitionWriters.add(new PartitionWriter(leaves, part));
  }

  /// Keeps the table's keys even if only one part writes to it.
  public void track(TableLayout table) {
    tracked.add(table.tableId());
  }

  public boolean tracks(TableLayout table) {
    return tracked.contains(table.tableId())
        || (!partitionWriters.isEmpty() && hasSeveralWriters(table.tableId()));
  }

  @SuppressWarnings("ReferenceEquality") // equal plans are different parts
  private boolean hasSeveralWriters(Long tableId) {
    Object first = firstWriters.get(tableId);
    for (PartitionWriter writer : partitionWriters) {
      if (writer.leaves.contains(tableId)) {
        if (first != null && first != writer.part) {
          return true;
        }
        first = writer.part;
      }
    }
    return false;
  }

  void add(TableLayout table, @Nullable Object[] row) {
    if (!tracks(table)) {
      return;
    }
    if (keys == null) {
      keys =
          new KeySet(
              context.spill(),
              context.memory(),
              RowSpool.bytesMax(context.memory()),
              context.evaluation()::checkCancelled);
    }
    keys.add(table.primary().key(row));
  }

  /// Like [#add], and also remembers the version of the row that the statement has stored.
  void addVersion(TableLayout table, @Nullable Object[] row) {
    add(table, row);
    if (keys != null && tracks(table) && context.data().reads().isReadCommitted()) {
      keys.add(version(table, row));
    }
  }

  /// Versions are recorded only at READ COMMITTED.
  boolean containsVersion(TableLayout table, @Nullable Object[] row) {
    return keys != null && keys.contains(version(table, row));
  }

  private static Key version(TableLayout table, @Nullable Object[] row) {
    return Keys.append(
        table.primary().key(row),
        ByteBuffer.allocate(Integer.BYTES)
            .putInt(Arrays.hashCode(table.primary().value(row)))
            .array());
  }

  public boolean contains(TableLayout table, @Nullable Object[] row) {
    return keys != null && keys.contains(table.primary().key(row));
  }

  @Override
  public void close() {
    if (keys != null) {
      keys.close();
      keys = null;
    }
  }
}
