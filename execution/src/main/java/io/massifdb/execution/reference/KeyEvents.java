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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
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
    if (recent.size() > FEW_MAX) {
      spooled();
    }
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
      other.spool.forEach(spooled()::append);
    }
    other.recent.forEach(this::add);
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
    return spool == null && recent.isEmpty();
  }

  private Batch recentRows() {
    BatchBuilder rows = new BatchBuilder(types);
    recent.forEach(rows::appendDatums);
    return rows.take();
  }

  public RowSpool spooled() {
    if (spool == null) {
      spool = new RowSpool(types, workspace);
    }
    if (!recent.isEmpty()) {
      Batch rows = recentRows();
      recent.clear();
      spool.append(rows);
    }
    return spool;
  }

  @Override
  public void close() {
    if (spool != null) {
      spool.close();
    }
  }
}
