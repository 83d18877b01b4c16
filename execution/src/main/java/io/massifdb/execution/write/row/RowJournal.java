package io.massifdb.execution.write.row;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.execution.journal.RowChange;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Records the changes that a [RowWriter] makes to a published table.
///
/// The writer checks unique and exclusion constraints for many rows at once, but a consumer checks
/// them after each row. So a row that takes a value is recorded after the row that gives it up. If
/// rows depend on each other in a cycle, one is recorded as two halves: its removal first and its
/// insertion last.
final class RowJournal {
  private static final long PENDING_BYTES_MAX = 16 << 20;
  private static final int OVERHEAD_BYTES = 256;

  private final TableLayout table;
  private final JournalEntry heading;
  private final DataAccess data;
  private final List<IndexLayout> unique;
  private final List<ExclusionCheck> exclusions;
  private final List<Pending> pending = new ArrayList<>();
  private long pendingBytes;
  private boolean hasUpdates;
  private @Nullable Output output;

  private record Output(JournalStep.Rows now, JournalStep.Rows last) {}

  private enum State {
    UNSEEN,
    WAITING,
    HALF_RECORDED,
    RECORDED
  }

  private static final class Pending {
    final @Nullable Object @Nullable [] oldRow;
    final @Nullable Object @Nullable [] newRow;
    final RowChange change;

    final List<Pending> blockers = new ArrayList<>();

    State state = State.UNSEEN;

    Pending(
        @Nullable Object @Nullable [] oldRow,
        @Nullable Object @Nullable [] newRow,
        RowChange change) {
      this.oldRow = oldRow;
      this.newRow = newRow;
      this.change = change;
    }
  }

  /// Null unless the table's changes are recorded.
  static @Nullable RowJournal of(
      TableLayout table, DataAccess data, List<ExclusionCheck> exclusions) {
    JournalEntry heading = data.journal().heading(table.tableId());
    return heading == null ? null : new RowJournal(table, heading, data, exclusions);
  }

  private RowJournal(
      TableLayout table, JournalEntry heading, DataAccess data, List<ExclusionCheck> exclusions) {
    this.table = table;
    this.heading = heading;
    this.data = data;
    this.unique = Each.filter(table.indexes(), IndexLayout::unique);
    this.exclusions = exclusions;
  }

  void add(@Nullable Object @Nullable [] oldRow, @Nullable Object @Nullable [] newRow) {
    RowChange change =
        new RowChange(
            oldRow == null ? null : table.primary().entry(oldRow),
            newRow == null ? null : table.primary().entry(newRow),
            oldRow != null && newRow != null);
    pending.add(new Pending(oldRow, newRow, change));
    pendingBytes += OVERHEAD_BYTES + 2 * change.bytes();
    hasUpdates |= change.update();
    // Inserts and deletes are flushed batch by batch. An UPDATE adds all its rows first.
    if (change.update() && pendingBytes > PENDING_BYTES_MAX) {
      recordEarly();
    }
  }

  /// Ends the step. The constraints must hold once all changes so far are applied.
  void flush() {
    if (hasUpdates && pending.size() > 1) {
      findBlockers();
    }
    pending.forEach(this::recordAfterBlockers);
    forgetPending();
    if (output != null) {
      output.now().flush();
      output.last().flush();
      output = null;
    }
  }

  private void findBlockers() {
    Map<Key, Pending> givers = new HashMap<>();
    for (Pending row : pending) {
      keysOnlyOf(row.oldRow, row.newRow).forEach(key -> givers.put(key, row));
      KeyValue before = row.change.before();
      if (before != null && !exclusions.isEmpty()) {
        givers.put(before.key(), row);
      }
    }
    if (givers.isEmpty()) {
      return;
    }
    forEachNeed((row, key) -> {
      Pending giver = givers.get(key);
      if (giver != null) {
        row.blockers.add(giver);
      }
    });
  }

  /// A depth-first search without recursion, since `SET id = id + 1` chains all rows.
  private void recordAfterBlockers(Pending first) {
    if (first.state == State.RECORDED) {
      return;
    }
    JournalStep.Rows out = output().now();
    List<Pending> path = new ArrayList<>(1);
    first.state = State.WAITING;
    path.add(first);
    while (!path.isEmpty()) {
      Pending row = path.getLast();
      if (row.blockers.isEmpty()) {
        out.add(row.state == State.HALF_RECORDED ? row.change.secondHalf() : row.change);
        path.removeLast().state = State.RECORDED;
        continue;
      }
      Pending blocker = row.blockers.removeLast();
      if (blocker.state == State.UNSEEN) {
        blocker.state = State.WAITING;
        path.add(blocker);
      } else if (blocker.state == State.WAITING) {
        out.add(blocker.change.firstHalf());
        blocker.state = State.HALF_RECORDED;
      }
    }
  }

  /// Frees memory before the later changes are known. A row that takes a value which any row had
  /// when the statement began is split: its removal is recorded now and its insertion at the end of
  /// the step.
  private void recordEarly() {
    List<Pending> takers = new ArrayList<>();
    List<Key> keys = new ArrayList<>();
    forEachNeed((row, key) -> {
      takers.add(row);
      keys.add(key);
    });
    for (int from = 0; from < keys.size(); from += Batch.CAPACITY) {
      List<byte @Nullable []> held =
          data.reads()
              .read(
                  keys.subList(from, Math.min(keys.size(), from + Batch.CAPACITY)), ReadSpec.PLAIN)
              .values();
      for (int i = 0; i < held.size(); i++) {
        if (held.get(i) != null) {
          takers.get(from + i).state = State.WAITING;
        }
      }
    }
    for (Pending row : pending) {
      if (row.state != State.WAITING) {
        output().now().add(row.change);
        continue;
      }
      if (row.oldRow != null) {
        output().now().add(row.change.firstHalf());
      }
      output().last().add(row.change.secondHalf());
    }
    forgetPending();
  }

  /// Reports the unique keys that each row takes, and the primary keys of other rows whose values
  /// at the start of the statement conflict with it under an exclusion constraint.
  private void forEachNeed(BiConsumer<Pending, Key> needs) {
    for (Pending row : pending) {
      keysOnlyOf(row.newRow, row.oldRow).forEach(key -> needs.accept(row, key));
    }
    for (ExclusionCheck exclusion : exclusions) {
      IdentityHashMap<@Nullable Object[], Pending> byNewRow = new IdentityHashMap<>();
      List<@Nullable Object[]> moved = new ArrayList<>();
      for (Pending row : pending) {
        if (row.newRow != null && exclusion.isNewTo(row.oldRow, row.newRow)) {
          byNewRow.put(row.newRow, row);
          moved.add(row.newRow);
        }
      }
      exclusion.findEarlierConflicts(
          moved,
          (newRow, rival) -> {
            Pending row = requireNonNull(byNewRow.get(newRow));
            KeyValue before = row.change.before();
            if (before == null || !before.key().equals(rival)) {
              needs.accept(row, rival);
            }
          });
    }
  }

  private List<Key> keysOnlyOf(
      @Nullable Object @Nullable [] row, @Nullable Object @Nullable [] other) {
    List<Key> keys = new ArrayList<>();
    for (IndexLayout index : unique) {
      if (row != null && index.mayConflict(row)) {
        Key key = index.key(row);
        if (other == null || !index.mayConflict(other) || !index.key(other).equals(key)) {
          keys.add(key);
        }
      }
    }
    return keys;
  }

  private Output output() {
    if (output == null) {
      JournalStep step = data.journal().nextStep(data);
      StorageId storage = table.primary().storageId();
      output = new Output(step.rows(storage, heading), step.late().rows(storage, heading));
    }
    return output;
  }

  private void forgetPending() {
    pending.clear();
    pendingBytes = 0;
    hasUpdates = false;
  }
}
