package io.massifdb.execution.vectorindex;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One pass over the pending entries of a vector index, which files their rows in the tree, a batch
/// in each transaction. It then deletes what unfinished builds have left. Confined to one thread.
///
/// A pending entry only says that its row must be looked at. The row's value at the transaction's
/// snapshot decides, and any later change has an entry of its own. So entries may be filed in any
/// order, and by any node.
public final class TreeUpkeep {
  private static final int BATCH_MAX = 1000;
  private static final int BATCH_BYTES_MAX = 2 << 20;

  private final InnerCells inner = new InnerCells();

  /// The head as this pass has last committed it; null if [#inner] may be out of date.
  private @Nullable TreeHead committed;

  /// The pass has filed the added and the removed entries before these keys. With a position for
  /// each, new rows need not wait until a large deletion is filed.
  private Key added = Key.MIN;

  private Key removed = Key.MIN;

  private boolean isUrgent = true;

  /// What one transaction has done.
  ///
  /// @param isLast whether the pass is complete
  public record Step(int filed, int splits, boolean isLast) {}

  /// Does the next step, and commits it.
  ///
  /// @param transaction is new, and at REPEATABLE READ
  /// @param table as of the transaction's snapshot
  /// @param waitPolicy for the lock on the tree, which another node's upkeep may hold
  public Step step(
      Transaction transaction,
      TableLayout table,
      IndexLayout index,
      WaitPolicy waitPolicy,
      EvaluationContext evaluation) {
    DataAccess data = DataAccess.of(transaction);
    VectorLayout layout = requireNonNull(index.vectors());
    int batch = Math.min(BATCH_MAX, BATCH_BYTES_MAX / (layout.dimensions() * Float.BYTES));
    List<KeySpan> rest =
        Stream.of(layout.keys().allAdded().from(added), layout.keys().allRemoved().from(removed))
            .flatMap(Stream::ofNullable)
            .toList();
    List<Key> pending =
        rest.isEmpty()
            ? List.of()
            : List.copyOf(TreeStore.read(data, new KeySpans(rest), batch).keySet());
    if (pending.isEmpty()) {
      boolean swept = sweep(data, layout);
      transaction.commit();
      return new Step(0, 0, !swept);
    }
    TreeHead head = TreeHead.read(data, layout, new Locking(LockStrength.EXCLUSIVE, waitPolicy));
    if (head == null || !head.equals(committed)) {
      inner.clear();
    }
    committed = null;
    TreeStore store = new TreeStore(data);
    RowPoints points = new RowPoints(table, index, evaluation);
    TreeUpdate update =
        new TreeUpdate(
            layout,
            head != null ? head : TreeUpdate.emptyTree(transaction.readTimestamp().millis()),
            store,
            inner,
            rows -> points.of(data, rows));
    TreeHead next =
        update.file(pending.stream().map(layout.keys()::rowOf).distinct().sorted().toList());
    data.writes().write(DataWrites.Kind.ROW, layout.keys().head(), next.encode());
    store.flush();
    pending.forEach(key -> data.writes().write(DataWrites.Kind.ROW, key, null));
    transaction.commit();
    committed = next;
    List<Key> additions = Each.filter(pending, layout.keys().allAdded()::contains);
    isUrgent = !additions.isEmpty();
    if (pending.size() < batch) {
      // A short batch has reached the end. Entries that writers have added since need another pass.
      added = index.span().end();
      removed = added;
    } else {
      added = additions.isEmpty() ? added : additions.getLast().next();
      removed = additions.size() == batch ? removed : pending.getLast().next();
    }
    return new Step(pending.size(), update.splits(), false);
  }

  /// Whether searches may be waiting for the next step. They score each added entry until it is
  /// filed, while a removed row only costs them a candidate.
  public boolean isUrgent() {
    return isUrgent;
  }

  /// Frees the memory that makes the next step quicker.
  public void pause() {
    inner.clear();
  }

  /// Deletes some entries of other generations. Returns false if there are none.
  private static boolean sweep(DataAccess data, VectorLayout layout) {
    TreeHead head = TreeHead.read(data, layout, Locking.NONE);
    if (head == null) {
      return false;
    }
    Set<Key> left =
        TreeStore.read(data, layout.keys().tree(head.generation()).others(), BATCH_MAX).keySet();
    left.forEach(key -> data.writes().write(DataWrites.Kind.ENTRY, key, null));
    return !left.isEmpty();
  }
}
