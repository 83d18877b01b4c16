package io.massifdb.planner.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.index.IndexedLayouts;
import io.massifdb.planner.partition.PartitionKeys;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PartitionTarget;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.Mutation;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.ReferencedKey;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.planner.plan.WriteDuties;
import io.massifdb.planner.translate.QueryPlanner;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans what a change of a table with partitions or heirs does to one leaf, with the leaf's own
/// columns, indexes, constraints and row triggers.
final class LeafWrites {
  private final QueryPlanner queries;
  private final DmlPlanner plans;
  private final TableDescriptor parent;
  private final List<OutputColumn> parentRow;
  private final TableDescriptor table;
  private final TableLayout layout;
  private final List<OutputColumn> row;
  private final List<Expression> fromParent;
  private final List<Expression> toParent;
  private final BoundStatement.NewRow newRow;

  /// The ids, in the leaf, of the assigned columns.
  private final List<Integer> assigned;

  /// @param parent the table that the statement names
  /// @param assigned ids of its columns that the statement updates
  LeafWrites(
      TableDescriptor parent, TableDescriptor table, List<Integer> assigned, QueryPlanner queries) {
    Work.checkpoint();
    this.queries = queries;
    this.plans = new DmlPlanner(queries);
    this.parent = parent;
    this.parentRow = outputs(parent);
    this.table = table;
    this.layout = IndexedLayouts.ofLeaf(table, queries.definitions());
    this.row = outputs(table);
    Function<String, Expression> above = PartitionKeys.columnsOf(parent.columns());
    this.fromParent =
        Each.map(table.columns(), it -> PartitionKeys.stored(parent, table, it, above));
    Function<String, Expression> own = PartitionKeys.columnsOf(table.columns());
    this.toParent = Each.map(parent.columns(), it -> PartitionKeys.shown(it, table, own));
    this.newRow = queries.definitions().binder(table.databaseId()).newRow(table);
    this.assigned =
        PartitionTree.columnIds(
            parent, Each.filter(assigned, id -> !parent.column(id).hidden()), table);
  }

  /// @param moves whether an updated row may belong to another leaf
  PartitionTarget target(Mutation whole, boolean moves) {
    return switch (whole) {
      case Insert insert ->
          new PartitionTarget(
              layout, insert(insert.checks(), insert.conflict(), moves), null, null, null, null);
      case Update update -> updating(update, moves);
      case Delete delete ->
          new PartitionTarget(
              layout, null, null, delete(delete.input().columns(), 0, List.of()), null, null);
      case PhysicalPlan.PartitionedWrite _ -> throw new AssertionError("routed twice");
    };
  }

  private PartitionTarget updating(Update whole, boolean moves) {
    List<OutputColumn> given = concat(parentRow, whole.input().columns());
    WriteDuties duties = duties(Set.of(Trigger.Event.UPDATE));
    List<Integer> changed = DmlPlanner.changed(table, assigned);
    Update update =
        new Update(
            given,
            withOldRow(given, parentRow.size()),
            IndexedLayouts.forUpdate(layout, changed),
            shifted(fromParent, row.size()),
            checks(whole.checks()),
            plans.generated(table, layout, newRow, changed),
            References.checks(table, layout, queries.definitions(), changed),
            References.referenced(table, layout, queries.definitions().catalog(), changed),
            concat(toParent, read(whole.input().columns(), 2 * row.size() + parentRow.size())),
            moves ? duties.only(it -> it.time() == Trigger.Time.AFTER) : duties);
    if (!moves) {
      return new PartitionTarget(layout, null, update, null, null, null);
    }
    // For the foreign keys to the whole table, a row that moves is updated, not deleted.
    List<Long> updated =
        Each.map(
            References.referenced(parent, whole.table(), queries.definitions().catalog(), null),
            ReferencedKey::keyOid);
    return new PartitionTarget(
        layout,
        insert(whole.checks(), null, false),
        update,
        delete(given, parentRow.size(), updated),
        duties.mayChangeRows()
            ? new PartitionTarget.BeforeUpdate(
                duties.only(it -> it.time() == Trigger.Time.BEFORE), fromParent, toParent)
            : null,
        referencedAncestor());
  }

  private @Nullable String referencedAncestor() {
    return PartitionTree.ancestors(queries.definitions().catalog(), table).stream()
        .takeWhile(it -> it.id() != parent.id())
        .filter(it -> !queries.definitions().catalog().referencing(it.id()).isEmpty())
        .map(TableDescriptor::name)
        .findFirst()
        .orElse(null);
  }

  /// @param moves whether ON CONFLICT may give a row the key of another leaf
  private Insert insert(List<RowCheck> ofParent, @Nullable Conflict conflict, boolean moves) {
    boolean updates = conflict != null && !assigned.isEmpty();
    WriteDuties duties =
        duties(
            updates
                ? Set.of(Trigger.Event.INSERT, Trigger.Event.UPDATE)
                : Set.of(Trigger.Event.INSERT));
    List<RowCheck> checks = checks(ofParent);
    if (duties.only(this::isClone).mayChangeRows()) {
      checks.addAll(
          bound(
              CheckKind.ROUTED,
              "moving row to another partition during a BEFORE FOR EACH ROW trigger is not"
                  + " supported"));
    } else if (moves) {
      checks.addAll(bound(CheckKind.ROUTED, "invalid ON UPDATE specification"));
    } else if (duties.mayChangeRows()) {
      checks.addAll(bound(CheckKind.PARTITION, ""));
    }
    return new Insert(
        conflict == null ? parentRow : concat(parentRow, parentRow),
        new PhysicalPlan.Values(parentRow, List.of()),
        layout,
        fromParent,
        checks,
        plans.generated(table, layout, newRow, null),
        References.checks(table, layout, queries.definitions(), null),
        updates
            ? References.referenced(table, layout, queries.definitions().catalog(), null)
            : List.of(),
        conflict == null ? null : conflict(conflict),
        conflict == null ? toParent : concat(toParent, replaced()),
        duties);
  }

  private boolean isClone(Trigger trigger) {
    return table.isPartition()
        && PartitionTree.original(
                requireNonNull(PartitionTree.parent(queries.definitions().catalog(), table)),
                trigger)
            .isPresent();
  }

  private List<RowCheck> bound(CheckKind kind, String refusal) {
    return RowChecks.ofPartition(table, layout, refusal, kind, queries);
  }

  /// The row that ON CONFLICT has replaced, all NULL when there was none.
  private List<Expression> replaced() {
    int key = layout.primary().keyOrdinals().getFirst();
    Expression none = new Expression.IsNull(new Column(row.size() + key, row.get(key).type()));
    return Each.map(
        shifted(toParent, row.size()),
        it ->
            it instanceof Column
                ? it
                : new Expression.CaseWhen(
                    List.of(new Expression.When(none, new Expression.Constant(null, it.type()))),
                    it,
                    it.type()));
  }

  /// @param spared the oids of foreign keys for which the row does not count as deleted
  private Delete delete(List<OutputColumn> given, int oldRow, List<Long> spared) {
    return new Delete(
        given,
        withOldRow(given, oldRow),
        layout,
        Each.filter(
            References.referenced(table, layout, queries.definitions().catalog(), null),
            it -> !spared.contains(it.keyOid())),
        read(given, row.size()),
        duties(Set.of(Trigger.Event.DELETE)));
  }

  /// Statement triggers fire only for the table that the statement names.
  private WriteDuties duties(Set<Trigger.Event> events) {
    return Duties.of(table, layout, events, assigned, queries.definitions())
        .only(Trigger::forEachRow);
  }

  /// Prepends the old row, converted to the leaf's columns, to the given rows. It starts at column
  /// `oldRow` of those.
  private PhysicalPlan withOldRow(List<OutputColumn> given, int oldRow) {
    return new PhysicalPlan.Compute(
        concat(row, given),
        new PhysicalPlan.Values(given, List.of()),
        null,
        concat(shifted(fromParent, oldRow), read(given, 0)));
  }

  /// The leaf has copies of the parent's constraints, but not the conditions of views and policies.
  private List<RowCheck> checks(List<RowCheck> ofParent) {
    List<RowCheck> checks = new ArrayList<>(plans.ownChecks(table, layout, newRow));
    for (RowCheck check : ofParent) {
      if (check.kind() == CheckKind.VIEW || check.kind().isPolicy()) {
        checks.add(check.map(it -> ExpressionTree.substitute(it, toParent)));
      }
    }
    return checks;
  }

  private Conflict conflict(Conflict whole) {
    List<Integer> arbiters =
        Each.map(whole.arbiters(), id -> arbiter(table, parent.findIndex(id).orElseThrow()).id());
    List<Expression> stamp =
        whole.readsStamp() ? List.of(new Column(2 * row.size(), SqlType.INT8)) : List.of();
    List<Expression> pair = concat(concat(toParent, shifted(toParent, row.size())), stamp);
    return new Conflict(
        arbiters,
        whole.meetsDeferrableKey(),
        switch (whole.action()) {
          case Conflict.Nothing nothing -> nothing;
          case Conflict.Assignments action ->
              new Conflict.Assignments(
                  over(fromParent, over(action.row(), pair)),
                  action.condition() == null
                      ? null
                      : ExpressionTree.substitute(action.condition(), pair));
          case Conflict.Query(PhysicalPlan query) -> new Conflict.Query(overPair(query, pair));
        },
        whole.readsStamp());
  }

  /// Converts the existing and the excluded row to the parent's columns, and passes them to the
  /// query under the same correlation id.
  private PhysicalPlan overPair(PhysicalPlan query, List<Expression> pair) {
    List<OutputColumn> columns = new ArrayList<>(concat(parentRow, parentRow));
    if (pair.size() > columns.size()) {
      columns.add(new OutputColumn(StampColumn.NAME, SqlType.INT8));
    }
    List<Expression> values =
        Each.map(
            pair,
            it ->
                it instanceof Column column
                    ? new Expression.Correlation(Conflict.ROW, column.index(), column.type())
                    : it);
    PhysicalPlan both =
        new PhysicalPlan.Apply(
            concat(columns, query.columns()),
            new PhysicalPlan.Values(columns, List.of(values)),
            query,
            JoinKind.INNER,
            Conflict.ROW);
    return new PhysicalPlan.Compute(row, both, null, shifted(fromParent, columns.size()));
  }

  private IndexDescriptor arbiter(TableDescriptor below, IndexDescriptor ofParent) {
    if (below.id() == parent.id()) {
      return ofParent;
    }
    IndexDescriptor above =
        arbiter(
            requireNonNull(PartitionTree.parent(queries.definitions().catalog(), below)), ofParent);
    return PartitionTree.part(below, above.oid())
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_COLUMN_REFERENCE,
                "there is no unique or exclusion constraint matching the ON CONFLICT"
                    + " specification"));
  }

  private static List<OutputColumn> outputs(TableDescriptor table) {
    return Each.map(table.columns(), it -> new OutputColumn(it.name(), it.type()));
  }

  private static List<Expression> shifted(List<Expression> values, int offset) {
    return Each.map(values, it -> ExpressionTree.mapColumns(it, column -> column + offset));
  }

  private static List<Expression> over(List<Expression> values, List<Expression> row) {
    return Each.map(values, it -> ExpressionTree.substitute(it, row));
  }

  private static List<Expression> read(List<OutputColumn> columns, int offset) {
    return IntStream.range(0, columns.size())
        .<Expression>mapToObj(i -> new Column(offset + i, columns.get(i).type()))
        .toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
