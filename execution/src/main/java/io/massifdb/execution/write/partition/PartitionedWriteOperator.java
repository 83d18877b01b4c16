package io.massifdb.execution.write.partition;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.MapMaker;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.WideRows;
import io.massifdb.execution.write.ChangedRows;
import io.massifdb.execution.write.InputRows;
import io.massifdb.execution.write.KeyChanges;
import io.massifdb.execution.write.RemovedKeyLocks;
import io.massifdb.execution.write.WritingOperator;
import io.massifdb.execution.write.row.ForeignKeyChecker;
import io.massifdb.execution.write.row.RowConstraints;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PartitionTarget;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.planner.plan.WriteDuties;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// INSERT, UPDATE or DELETE of a partitioned table. It hands each row to the ordinary operator of
/// its leaf. A row whose key leaves its partition is deleted there and inserted into another.
public final class PartitionedWriteOperator extends WritingOperator {
  /// Keyed by identity. The answer takes a walk over the reads of all partitions.
  private static final ConcurrentMap<PhysicalPlan.PartitionedWrite, Boolean> OWNS_LOCKS =
      new MapMaker().weakKeys().makeMap();

  private final PhysicalPlan.PartitionedWrite plan;
  private final PhysicalPlan search;
  private final LeafWriters leaves;
  private final ChangedRows changed;
  private final RowRouter router;
  private final LeafInserts inserts;
  private final LeafIdentities identities;
  private final int width;
  private final Expressions newRow;

  /// The bounds of the table, if it is a partition itself.
  private final RowConstraints bounds;

  private final Map<Integer, LeafUpdateTriggers> updateTriggers = new HashMap<>();

  /// @param search the plan that finds the rows to change: the input, or the join of a MERGE
  public PartitionedWriteOperator(
      PhysicalPlan.PartitionedWrite plan,
      PhysicalPlan search,
      Operator input,
      LeafWriters leaves,
      ChangedRows changed,
      RowConstraints.Queries queries,
      ExecutionContext context) {
    super(plan, input, plan.returning(), context);
    this.plan = plan;
    this.search = search;
    this.leaves = leaves;
    this.identities = new LeafIdentities(plan, context.evaluation());
    this.changed = changed;
    this.inserts = new LeafInserts(plan, context);
    this.router = new RowRouter(plan.routing(), context.evaluation());
    this.width = table.columns().size();
    this.newRow =
        new Expressions(
            plan.statement() instanceof Insert it
                ? it.row()
                : plan.statement() instanceof Update it ? it.row() : List.of());
    List<RowCheck> checks =
        plan.statement() instanceof Insert it
            ? it.checks()
            : plan.statement() instanceof Update it ? it.checks() : List.of();
    this.bounds =
        new RowConstraints(
            table, Each.filter(checks, it -> it.kind() == CheckKind.PARTITION), queries, context);
  }

  @Override
  public void open() {
    super.open();
    identities.requireOfUnpruned(search);
  }

  @Override
  protected void write(InputRows rows) {
    // A row may refer to one that goes to another leaf later.
    context.references().checkAtEnd(table.tableId());
    // A join may name a row twice, and a leaf's operator sees only a part of the rows at a time.
    boolean tracks = plan.moves() || !(rows.isOneBatch() || rows.isStreamed());
    switch (plan.statement()) {
      case Insert insert -> rows.forEach(batch -> insertInParts(insert, batch));
      case Update update -> rows.forEach(batch -> update(update, batch, tracks));
      case Delete _ ->
          rows.forEach(batch ->
              byLeaf(batch, 0, tracks)
                  .forEach((leaf, some) ->
                      deleted(
                          leaves.run(requireNonNull(plan.targets().get(leaf).delete()), some))));
      case PhysicalPlan.PartitionedWrite _ -> throw new AssertionError("routed twice");
    }
  }

  @Override
  protected boolean findsKeyChanges() {
    return plan.statement() instanceof Update
        && context.data().reads().isReadCommitted()
        && OWNS_LOCKS.computeIfAbsent(plan, it -> KeyChanges.ownsLocks(it.input()));
  }

  @Override
  protected void findKeyChanges(Batch input, KeyChanges changes) {
    Batch pairs = beside(newRows(input), input);
    // A row may not be routable until its BEFORE triggers have run.
    boolean routes =
        plan.moves()
            && (!plan.firesRowTriggers() || Each.all(plan.targets(), it -> it.before() == null));
    int[] targets = routes ? router.targets(pairs) : null;
    byLeaf(pairs, width, false)
        .forEach((leaf, some) -> {
          Update update = requireNonNull(plan.targets().get(leaf).update());
          Batch old =
              computed(
                  new Expressions(
                      requireNonNull(((PhysicalPlan.Compute) update.input()).projections())),
                  some);
          changes.add(
              update,
              old,
              computed(new Expressions(update.row()), old),
              row -> targets != null && targets[row] != leaf);
        });
  }

  private Batch newRows(Batch input) {
    return computed(newRow, input);
  }

  private void insertInParts(Insert insert, Batch input) {
    boolean returnsInput = insert.returnsInput();
    if (returnsInput && plan.firesRowTriggers() && input.size() > 1) {
      // A trigger may skip a row, so only a single one is sure to stay beside its input.
      IntStream.range(0, input.size())
          .forEach(i -> insertInParts(insert, input.part(i, i + 1).compact()));
      return;
    }
    WideRows parts = new WideRows(input, () -> WideRows.mayWiden(insert.row()), this::newRows);
    while (parts.hasNext()) {
      Batch written = insert(parts.next());
      inserted(insert, returnsInput ? beside(written, parts.lastInput().compact()) : written);
    }
  }

  /// Returns what the leaves return, in the order of the given rows.
  private Batch insert(Batch rows) {
    bounds.testChecks(rows);
    int[] targets = route(rows);
    BatchBuilder ordered =
        new BatchBuilder(
            requireNonNull(inserts.targets().get(targets[rows.row(0)]).insert()).types());
    if (plan.firesRowTriggers()) {
      RowRouter.forEachRun(
          rows, targets, (run, leaf) -> append(leaves.run(inserts.open(leaf, run), run), ordered));
      return ordered.take();
    }
    Map<Integer, Batch> written = new HashMap<>();
    Map<Integer, Insert> plans = new HashMap<>();
    // The leaves go in the order of their first rows, in which PostgreSQL locks them.
    RowRouter.groups(rows, row -> targets[row]).values().stream()
        .sorted(Comparator.comparingInt(some -> some.row(0)))
        .forEach(some -> {
          int leaf = targets[some.row(0)];
          Insert insert = inserts.open(leaf, some);
          plans.put(leaf, insert);
          written.put(leaf, leaves.run(insert, some));
        });
    if (written.size() == 1) {
      return written.values().iterator().next();
    }
    int[] given = new int[inserts.targets().size()];
    int[] taken = new int[given.length];
    for (int i = 0; i < rows.size(); i++) {
      int leaf = targets[rows.row(i)];
      if (leaves.hasReturned(requireNonNull(plans.get(leaf)), given[leaf]++)) {
        ordered.append(requireNonNull(written.get(leaf)).columns(), taken[leaf]++);
      }
    }
    return ordered.take();
  }

  /// If no partition accepts a row, first inserts the rows before it, so that their waits and
  /// errors come first.
  private int[] route(Batch rows) {
    try {
      return inserts.route(rows);
    } catch (SqlException e) {
      if (rows.size() > 1 && e.state().equals(SqlState.CHECK_VIOLATION)) {
        var _ = insert(rows.part(0, rows.size() / 2));
        var _ = insert(rows.part(rows.size() / 2, rows.size()));
      }
      throw e;
    }
  }

  /// @param oldRow where the old table row starts
  private SortedMap<Integer, Batch> byLeaf(Batch rows, int oldRow, boolean tracks) {
    SortedMap<Integer, Batch> groups = RowRouter.groups(rows, row -> leafOf(rows, row, oldRow));
    groups.keySet().forEach(identities::requireOfLeaf);
    if (tracks) {
      groups.keySet().forEach(leaf -> changed.track(plan.targets().get(leaf).table()));
    }
    return groups;
  }

  private int leafOf(Batch rows, int row, int oldRow) {
    return requireNonNull(plan.leaves().get((Long) rows.column(oldRow + plan.tableOid()).get(row)));
  }

  private void update(Update update, Batch input, boolean tracks) {
    Batch rows = newRows(input);
    if (!plan.moves() || !plan.firesRowTriggers()) {
      store(update, beside(rows, input), tracks);
      return;
    }
    for (int i = 0; i < input.size(); i++) {
      Batch old = rowOf(input, i, update.input().types());
      Batch row = afterTriggers(old, rowOf(rows, i, tableTypes()));
      if (row != null) {
        store(update, beside(row, old), tracks);
      }
    }
  }

  private @Nullable Batch afterTriggers(Batch old, Batch row) {
    int leaf = leafOf(old, 0, 0);
    PartitionTarget target = plan.targets().get(leaf);
    PartitionTarget.BeforeUpdate before = target.before();
    return before == null
        ? row
        : updateTriggers
            .computeIfAbsent(
                leaf, _ -> new LeafUpdateTriggers(target.table(), before, changed, context))
            .fire(old, row);
  }

  /// @param pairs each new row followed by its input row
  private void store(Update update, Batch pairs, boolean tracks) {
    bounds.testChecks(pairs);
    int[] targets = plan.moves() ? router.targets(pairs) : null;
    List<SqlType> types =
        Stream.concat(tableTypes().stream(), update.input().types().stream()).toList();
    BatchBuilder moved = new BatchBuilder(types);
    List<Integer> movedFrom = new ArrayList<>();
    SortedMap<Integer, Batch> results = new TreeMap<>();
    byLeaf(pairs, width, tracks)
        .forEach((leaf, some) -> {
          PartitionTarget target = plan.targets().get(leaf);
          Map<Integer, Batch> byStaying =
              RowRouter.groups(some, row -> targets == null || targets[row] == leaf ? 1 : 0);
          Batch leaving = byStaying.get(0);
          if (leaving != null) {
            requireMovable(target);
            lockLeaving(target, leaving);
            Batch removed = leaves.run(requireNonNull(target.delete()), leaving);
            append(removed, moved);
            noteMoved(target, removed);
            IntStream.range(0, removed.size()).forEach(i -> movedFrom.add(leaving.row(i)));
          }
          Batch staying = byStaying.get(1);
          if (staying != null) {
            updated(leaves.run(requireNonNull(target.update()), staying), staying::row, results);
          }
        });
    if (moved.size() > 0) {
      updated(moveIn(update, moved.take()), movedFrom::get, results);
    }
    if (!results.isEmpty()) {
      BatchBuilder ordered = new BatchBuilder(types);
      results.values().forEach(it -> append(it, ordered));
      updated(ordered.take());
    }
  }

  private void requireMovable(PartitionTarget target) {
    if (target.pinnedBy() != null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot move tuple across partitions when a non-root ancestor of the source partition"
                  + " is directly referenced in a foreign key")
          .withDetail(
              "A foreign key points to ancestor \"%s\" but not the root ancestor \"%s\"."
                  .formatted(target.pinnedBy(), table.name()));
    }
  }

  /// The old rows, with the columns of their leaf.
  private Batch oldRows(PartitionTarget target, Batch pairs) {
    Batch old =
        new Batch(
            pairs.rowCount(),
            Arrays.copyOfRange(pairs.columns(), width, 2 * width),
            pairs.selection(),
            pairs.size());
    Expressions inLeaf = new Expressions(requireNonNull(target.insert()).row());
    return computed(inLeaf, old);
  }

  private void noteMoved(PartitionTarget target, Batch pairs) {
    Batch rows = oldRows(target, pairs);
    RemovedKeyLocks keys = leavingKeys(target);
    IntStream.range(0, pairs.size()).forEach(i -> keys.noteMoved(rows.datums(i)));
  }

  /// Upgrades the locks of moving rows, because an update's lock still admits transactions that
  /// reference their keys.
  private void lockLeaving(PartitionTarget target, Batch pairs) {
    Batch rows = oldRows(target, pairs);
    RemovedKeyLocks keys = leavingKeys(target);
    IntStream.range(0, pairs.size()).forEach(i -> keys.moved(rows.datums(i)));
    keys.lock();
  }

  private RemovedKeyLocks leavingKeys(PartitionTarget target) {
    return new RemovedKeyLocks(
        target.table(),
        Stream.concat(
                requireNonNull(target.update()).referenced().stream(),
                requireNonNull(target.delete()).referenced().stream())
            .toList(),
        context.data());
  }

  private Batch moveIn(Update update, Batch pairs) {
    Batch inserted = insert(new Batch(pairs.size(), Arrays.copyOf(pairs.columns(), width)));
    ForeignKeyChecker references =
        new ForeignKeyChecker(table, List.of(), update.referenced(), WriteDuties.NONE, context);
    if (inserted.size() == 0) {
      // A trigger skipped the insert of the only row, so the row is deleted.
      references.removed(pairs.datums(0, width, 2 * width), null);
      return inserted;
    }
    Batch result =
        beside(
            inserted,
            new Batch(
                pairs.size(), Arrays.copyOfRange(pairs.columns(), width, pairs.columnCount())));
    for (int i = 0; i < result.size(); i++) {
      references.removed(result.datums(i, width, 2 * width), result.datums(i, 0, width));
    }
    return result;
  }

  /// @param rows with ON CONFLICT each is followed by the one that it replaced
  private void inserted(Insert insert, Batch rows) {
    int replacedKey = width + table.primary().keyOrdinals().getFirst();
    done(
        rows,
        (written, i) -> {
          boolean replaces = insert.conflict() != null && rows.get(i, replacedKey) != null;
          triggers.after(
              replaces ? Trigger.Event.UPDATE : Trigger.Event.INSERT,
              replaces ? written.datums(i, width, 2 * width) : null,
              written.datums(i, 0, width));
        });
  }

  /// Rows that move are written last, but RETURNING must show them in input order.
  ///
  /// @param places maps a row to its index in the input
  /// @param held receives the rows that are held back for reordering
  private void updated(Batch pairs, IntUnaryOperator places, SortedMap<Integer, Batch> held) {
    if (!plan.moves() || !returnsRows()) {
      updated(pairs);
      return;
    }
    for (int i = 0; i < pairs.size(); i++) {
      held.put(places.applyAsInt(i), pairs.part(i, i + 1));
    }
  }

  private void updated(Batch pairs) {
    done(
        pairs,
        (written, i) ->
            triggers.after(
                Trigger.Event.UPDATE,
                written.datums(i, width, 2 * width),
                written.datums(i, 0, width)));
  }

  private void deleted(Batch rows) {
    done(
        rows,
        (written, i) -> triggers.after(Trigger.Event.DELETE, written.datums(i, 0, width), null));
  }

  /// @param transition adds a row to the transition tables of the statement triggers
  private void done(Batch rows, ObjIntConsumer<Batch> transition) {
    if (!plan.duties().triggers().isEmpty()) {
      IntStream.range(0, rows.size()).forEach(i -> transition.accept(rows, i));
    }
    count(rows.size());
    returnRows(rows);
  }

  private static void append(Batch rows, BatchBuilder to) {
    IntStream.range(0, rows.size()).forEach(i -> to.append(rows.columns(), rows.row(i)));
  }
}
