package io.massifdb.execution.reference;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Parents;
import io.massifdb.planner.plan.ReferenceCheck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Any number of keys of one foreign key that had the same kind of change. A few are kept in a
/// list; more go to a spool. The owner must close it.
public final class KeyEvents implements AutoCloseable {
  /// Up to this many keys can be passed as the parameters of a statement.
  public static final int FEW_MAX = 256;

  public enum Kind {
    /// A referencing row got this key, and the referenced table lacked it or was not checked.
    MISSING,
    /// A referencing row got this key with some NULLs, which MATCH FULL rejects at the final check.
    PARTLY_NULL,
    /// One part of a statement wrote a reference to this key, and a later part may remove the key.
    WRITTEN,
    /// A row got this value in a deferrable unique key, and another row may have it too.
    CLAIMED,
    DELETED,
    /// The referenced row's key changed. The event has the old values followed by the new ones.
    UPDATED;

    public boolean removes() {
      return this == DELETED || this == UPDATED;
    }
  }

  private final long keyOid;
  private final Kind kind;
  private final List<SqlType> types;
  private final Workspace workspace;
  private final List<@Nullable Object[]> recent = new ArrayList<>();
  private @Nullable RowSpool spool;
  private boolean hasNulls;
  private long size;

  /// Counts the rows that [#truncate] has dropped too.
  private long spoolSize;

  /// Where [#truncate] has cut the spool: from the number of keys that stayed to the place in the
  /// spool of the next key. The spool is rewritten only when it is read, so that a loop of
  /// rollbacks does not copy it each time.
  private final NavigableMap<Long, Long> cuts = new TreeMap<>();

  KeyEvents(long keyOid, Kind kind, List<SqlType> types, Workspace workspace) {
    this.keyOid = keyOid;
    this.kind = kind;
    this.types = types;
    this.workspace = workspace;
  }

  Workspace workspace() {
    return workspace;
  }

  public long keyOid() {
    return keyOid;
  }

  public Kind kind() {
    return kind;
  }

  public List<SqlType> types() {
    return types;
  }

  /// The rows; null when they are many, and a plan must read them (`Executor`).
  public @Nullable List<@Nullable Object[]> few() {
    return spool == null ? recent : null;
  }

  /// Whether a key has a NULL, as one of NULLS NOT DISTINCT may.
  public boolean hasNulls() {
    return hasNulls;
  }

  public void add(@Nullable Object[] row) {
    hasNulls |= kind == Kind.CLAIMED && Arrays.asList(row).contains(null);
    recent.add(row);
    size++;
    if (recent.size() > FEW_MAX) {
      spoolRecent();
    }
  }

  long size() {
    return size;
  }

  /// Drops the keys that were added after the first `kept`.
  void truncate(long kept) {
    if (kept >= size) {
      return;
    }
    long before = size - recent.size();
    recent.subList((int) Math.max(0, kept - before), recent.size()).clear();
    if (kept < before) {
      cuts.tailMap(kept).clear();
      cuts.put(kept, spoolSize);
    }
    size = kept;
  }

  /// Returns new events of the same foreign key and kind, with these rows.
  public KeyEvents with(List<@Nullable Object[]> rows) {
    KeyEvents others = new KeyEvents(keyOid, kind, types, workspace);
    rows.forEach(others::add);
    return others;
  }

  void addAll(KeyEvents other) {
    hasNulls |= other.hasNulls;
    if (other.spool != null) {
      spoolRecent();
      other.spooled().forEach(this::addToSpool);
      size += other.size;
    } else {
      other.recent.forEach(this::add);
    }
  }

  /// Returns the references that have no parent.
  ///
  /// @param check over the values of an event
  /// @param lookUp gets each batch of parents, and reports the positions of the missing ones
  public KeyEvents withoutParent(
      ReferenceCheck check, EvaluationContext evaluation, BiConsumer<Parents, IntConsumer> lookUp) {
    KeyEvents orphans = new KeyEvents(keyOid, kind, types, workspace);
    Consumer<Batch> search =
        rows -> {
          IntConsumer keep = row -> orphans.add(rows.datums(row));
          Map<Key, Integer> wanted = ParentKeys.of(check, rows, _ -> false, evaluation, keep);
          List<Integer> firstRows = List.copyOf(wanted.values());
          Parents parents = ParentKeys.parents(check, rows, wanted, evaluation);
          lookUp.accept(parents, i -> keep.accept(firstRows.get(i)));
        };
    try {
      forEach(search);
      return orphans;
    } catch (RuntimeException | Error e) {
      try (orphans) {
        throw e;
      }
    }
  }

  public void forEach(Consumer<Batch> action) {
    if (spool == null) {
      action.accept(recentRows());
    } else {
      spooled().forEach(action);
    }
  }

  public boolean isEmpty() {
    return size == 0;
  }

  private Batch recentRows() {
    BatchBuilder rows = new BatchBuilder(types);
    recent.forEach(rows::appendDatums);
    return rows.take();
  }

  public RowSpool spooled() {
    spoolRecent();
    if (!cuts.isEmpty()) {
      applyCuts();
    }
    return Objects.requireNonNull(spool);
  }

  private void spoolRecent() {
    if (spool == null) {
      spool = new RowSpool(types, workspace);
    }
    if (!recent.isEmpty()) {
      Batch rows = recentRows();
      recent.clear();
      addToSpool(rows);
    }
  }

  private void addToSpool(Batch rows) {
    Objects.requireNonNull(spool).append(rows);
    spoolSize += rows.size();
  }

  /// A failure, such as a cancellation, leaves the keys as they were.
  private void applyCuts() {
    RowSpool whole = Objects.requireNonNull(spool);
    RowSpool rest = new RowSpool(types, workspace);
    long kept = 0;
    try {
      Supplier<@Nullable Batch> reader = whole.reader();
      long place = 0;
      for (Batch rows = reader.get(); rows != null; rows = reader.get()) {
        workspace.evaluation().checkCancelled();
        int[] chosen = new int[rows.size()];
        int count = 0;
        for (int i = 0; i < rows.size(); i++, place++) {
          if (place >= cuts.getOrDefault(kept, 0L)) {
            chosen[count++] = rows.row(i);
            kept++;
          }
        }
        if (count > 0) {
          rest.append(rows.select(chosen, count));
        }
      }
    } catch (RuntimeException | Error e) {
      try (rest) {
        throw e;
      }
    }
    spool = rest;
    spoolSize = kept;
    cuts.clear();
    whole.close();
  }

  @Override
  public void close() {
    if (spool != null) {
      spool.close();
    }
  }
}
