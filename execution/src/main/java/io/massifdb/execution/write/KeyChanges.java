package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.value.Datums;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.txnlayer.Claims;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds which rows of an UPDATE at READ COMMITTED change a unique key, and upgrades their locks
/// from the FOR NO KEY UPDATE that the input took. PostgreSQL computes a row before locking it, so
/// it holds no lock while it waits for a FOR KEY SHARE holder, which may go on to update the row.
/// The upgrade imitates that.
public final class KeyChanges {
  private final SortedMap<Integer, Key> rows = new TreeMap<>();
  private final Set<Key> leaving = new HashSet<>();

  /// The visible columns of the unique keys that a foreign key could refer to, and of the temporal
  /// keys that one does refer to.
  private static List<Integer> keyColumns(PhysicalPlan.Update plan) {
    TableLayout table = plan.table();
    return Stream.concat(
            RemovedKeyLocks.referable(table).stream().flatMap(it -> it.keyOrdinals().stream()),
            plan.referenced().stream().flatMap(it -> it.columns().stream()))
        .distinct()
        .filter(i -> !table.columns().get(i).hidden())
        .toList();
  }

  static boolean assignsKey(PhysicalPlan.Update plan) {
    return Each.any(
        keyColumns(plan),
        i ->
            !(plan.row().get(i) instanceof Expression.Column kept && kept.index() == i)
                || Each.any(plan.generated(), it -> it.ordinal() == i));
  }

  /// Whether the input takes the locks itself, and no sub-query relies on them too.
  public static boolean ownsLocks(PhysicalPlan input) {
    List<Long> tables = new ArrayList<>();
    return collectLocked(input, new HashSet<>(), tables)
        && !tables.isEmpty()
        && Set.copyOf(tables).size() == tables.size();
  }

  /// Returns false if the plan reads a CTE from outside, whose locks are not known.
  private static boolean collectLocked(PhysicalPlan plan, Set<Integer> ctes, List<Long> tables) {
    switch (plan) {
      case PhysicalPlan.WithCtes with -> with.ctes().forEach(it -> ctes.add(it.id()));
      case PhysicalPlan.CteScan scan -> {
        return ctes.contains(scan.id());
      }
      case PhysicalPlan.IndexScan scan when scan.locking().locks() ->
          tables.add(scan.index().tableId());
      case PhysicalPlan.PointGet get when get.locking().locks() ->
          tables.add(get.index().tableId());
      case PhysicalPlan.KeyLookup lookup -> tables.add(lookup.index().tableId());
      case PhysicalPlan.LockRows lock ->
          lock.locked().forEach(it -> tables.addAll(it.stores().keySet()));
      default -> {}
    }
    return Each.all(plan.children(), it -> collectLocked(it, ctes, tables));
  }

  /// @param old each starts with the table row; all calls give selections of one batch
  /// @param moves whether a row of that batch goes to another partition
  public void add(PhysicalPlan.Update plan, Batch old, Batch updated, IntPredicate moves) {
    TableLayout table = plan.table();
    List<Integer> columns = keyColumns(plan);
    for (int i = 0; i < old.size(); i++) {
      int at = i;
      @Nullable Object[] row = old.datums(i, 0, table.columns().size());
      Key key = table.primary().key(row);
      rows.put(old.row(i), key);
      if (moves.test(old.row(i))
          || Each.any(columns, it -> !Datums.areIdentical(old.get(at, it), updated.get(at, it)))) {
        leaving.add(key);
      }
    }
  }

  /// Returns false if a row has changed during a wait, so that the input must be read again.
  boolean lock(Claims sinceInput) {
    return leaving.isEmpty()
        || sinceInput.upgrade(rows.values().stream().distinct().toList(), leaving);
  }
}
