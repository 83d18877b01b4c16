package io.massifdb.planner.dml;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.planner.access.TableReads;
import io.massifdb.planner.index.IndexedLayouts;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.GeneratedValue;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.planner.plan.WriteDuties;
import io.massifdb.planner.translate.ConflictRow;
import io.massifdb.planner.translate.QueryPlanner;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.ConflictClause;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.ConflictUpdate;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.RowExpressions;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import io.massifdb.sqlfrontend.bind.result.Heading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/// Plans INSERT, UPDATE and DELETE: the query that supplies the rows, and above it the node that
/// writes them. That node's expressions number columns as the table's layout does.
public final class DmlPlanner {
  private final QueryPlanner queries;

  public DmlPlanner(QueryPlanner queries) {
    this.queries = queries;
  }

  public PhysicalPlan insert(BoundStatement.Insert statement) {
    TableLayout table = IndexedLayouts.forWrite(statement.table(), queries.definitions());
    PhysicalPlan input = queries.plan(statement.source());
    List<Expression> row = new ArrayList<>();
    for (TableColumn column : table.columns()) {
      int place = statement.columnIds().indexOf(column.id());
      row.add(
          place < 0
              ? new Constant(null, column.type())
              : new Column(place, input.columns().get(place).type()));
    }
    int width = table.columns().size();
    Returning returning =
        returning(
            statement.returning(),
            statement.onConflict() == null
                ? returnedToLayout(statement.table(), table, width + statement.columnIds().size())
                : pairToLayout(statement.table(), table));
    ConflictUpdate update = statement.onConflict() == null ? null : statement.onConflict().update();
    WriteDuties duties =
        Duties.of(
            statement.table(),
            table,
            update == null
                ? Set.of(Trigger.Event.INSERT)
                : Set.of(Trigger.Event.INSERT, Trigger.Event.UPDATE),
            update == null ? List.of() : update.assignedColumnIds(),
            queries.definitions());
    return new Insert(
        returning.columns(),
        input,
        table,
        row,
        checks(statement.table(), table, statement.newRow()),
        generated(statement.table(), table, statement.newRow(), null),
        References.checks(statement.table(), table, queries.definitions(), null),
        updates(statement.onConflict())
            ? References.referenced(statement.table(), table, queries.definitions().catalog(), null)
            : List.of(),
        conflict(statement.onConflict(), statement.table(), table),
        returning.expressions(),
        duties);
  }

  public PhysicalPlan update(BoundStatement.Update statement) {
    TableLayout table = IndexedLayouts.forWrite(statement.table(), queries.definitions());
    int width = table.columns().size();
    PhysicalPlan input = oldRows(statement.query(), statement.table(), table);
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      int assigned = statement.assignedColumnIds().indexOf(table.columns().get(i).id());
      int place = assigned < 0 ? i : width + assigned;
      row.add(new Column(place, input.columns().get(place).type()));
    }
    int joined = 2 * width + statement.assignedColumnIds().size();
    Returning returning =
        returning(statement.returning(), returnedToLayout(statement.table(), table, joined));
    WriteDuties duties =
        Duties.of(
            statement.table(),
            table,
            Set.of(Trigger.Event.UPDATE),
            statement.assignedColumnIds(),
            queries.definitions());
    List<Integer> changed = changed(statement.table(), statement.assignedColumnIds());
    return new Update(
        returning.columns(),
        input,
        IndexedLayouts.forUpdate(table, changed),
        row,
        checks(statement.table(), table, statement.newRow()),
        generated(statement.table(), table, statement.newRow(), changed),
        References.checks(statement.table(), table, queries.definitions(), changed),
        References.referenced(statement.table(), table, queries.definitions().catalog(), changed),
        returning.expressions(),
        duties);
  }

  public PhysicalPlan delete(BoundStatement.Delete statement) {
    TableLayout table = IndexedLayouts.forWrite(statement.table(), queries.definitions());
    PhysicalPlan input = oldRows(statement.query(), statement.table(), table);
    Returning returning =
        returning(
            statement.returning(),
            returnedToLayout(statement.table(), table, table.columns().size()));
    return new Delete(
        returning.columns(),
        input,
        table,
        References.referenced(statement.table(), table, queries.definitions().catalog(), null),
        returning.expressions(),
        Duties.of(
            statement.table(),
            table,
            Set.of(Trigger.Event.DELETE),
            List.of(),
            queries.definitions()));
  }

  /// As [IndexedLayouts#publicToLayout] for two rows of the table side by side.
  private static IntUnaryOperator pairToLayout(TableDescriptor descriptor, TableLayout table) {
    int publicWidth = descriptor.publicColumns().size();
    IntUnaryOperator first = IndexedLayouts.publicToLayout(descriptor, table, 0);
    IntUnaryOperator second =
        IndexedLayouts.publicToLayout(descriptor, table, table.columns().size());
    return column ->
        column < publicWidth ? first.applyAsInt(column) : second.applyAsInt(column - publicWidth);
  }

  private PhysicalPlan oldRows(BoundQuery query, TableDescriptor descriptor, TableLayout table) {
    List<Integer> ids = descriptor.publicColumns().stream().map(ColumnDescriptor::id).toList();
    return oldRows(queries.plan(query), table, ids, query.columns().size() - ids.size());
  }

  /// The query's rows with the whole old table row first, in the order of the layout, and `extra`
  /// further columns behind it. Columns that statements cannot see are fetched by key, dropped ones
  /// and virtual ones become NULL.
  private static PhysicalPlan oldRows(
      PhysicalPlan query, TableLayout table, List<Integer> oldColumnIds, int extra) {
    List<Integer> hidden = new ArrayList<>();
    for (int i = 0; i < table.columns().size(); i++) {
      TableColumn column = table.columns().get(i);
      if (column.state().isWritten() && !column.virtual() && !oldColumnIds.contains(column.id())) {
        hidden.add(i);
      }
    }
    PhysicalPlan input = hidden.isEmpty() ? query : withHidden(query, table, oldColumnIds, hidden);
    List<Expression> projections = new ArrayList<>();
    List<OutputColumn> columns = new ArrayList<>();
    boolean same = input.columns().size() == table.columns().size() + extra;
    for (int i = 0; i < table.columns().size(); i++) {
      TableColumn column = table.columns().get(i);
      if (!column.state().isWritten() || column.virtual()) {
        same = false;
        projections.add(new Constant(null, column.type()));
        columns.add(new OutputColumn(column.name(), column.type()));
        continue;
      }
      int visible = oldColumnIds.indexOf(column.id());
      int place = visible >= 0 ? visible : query.columns().size() + hidden.indexOf(i);
      same &= place == i;
      add(input, place, projections, columns);
    }
    for (int i = 0; i < extra; i++) {
      int place = oldColumnIds.size() + i;
      same &= place == table.columns().size() + i;
      add(input, place, projections, columns);
    }
    return same ? input : new Compute(columns, input, null, projections);
  }

  private static void add(
      PhysicalPlan input, int place, List<Expression> projections, List<OutputColumn> columns) {
    OutputColumn column = input.columns().get(place);
    projections.add(new Column(place, column.type()));
    columns.add(column);
  }

  private static PhysicalPlan withHidden(
      PhysicalPlan query, TableLayout table, List<Integer> oldColumnIds, List<Integer> hidden) {
    List<Expression> keys = new ArrayList<>();
    for (int ordinal : table.primary().keyOrdinals()) {
      TableColumn column = table.columns().get(ordinal);
      keys.add(new Column(oldColumnIds.indexOf(column.id()), column.type()));
    }
    List<OutputColumn> columns = new ArrayList<>(query.columns());
    columns.addAll(TableReads.outputs(table, hidden));
    return new KeyLookup(
        columns,
        query,
        table.name(),
        table.primary(),
        keys,
        TableReads.sources(table, table.primary(), hidden),
        null,
        Locking.TO_WRITE);
  }

  /// The output of RETURNING; empty without the clause.
  private record Returning(List<OutputColumn> columns, @Nullable List<Expression> expressions) {}

  private Returning returning(@Nullable RowExpressions expressions, IntUnaryOperator columns) {
    if (expressions == null) {
      return new Returning(List.of(), null);
    }
    List<Expression> translated = queries.definitions().translate(expressions, columns);
    List<OutputColumn> output = new ArrayList<>();
    for (int i = 0; i < translated.size(); i++) {
      Heading column = expressions.columns().get(i);
      output.add(new OutputColumn(column.name(), translated.get(i).type()));
    }
    return new Returning(output, translated);
  }

  /// As [IndexedLayouts#publicToLayout] for the row itself; behind its columns come those of joined
  /// tables, which start at a place of their own.
  private static IntUnaryOperator returnedToLayout(
      TableDescriptor descriptor, TableLayout table, int joined) {
    IntUnaryOperator own = IndexedLayouts.publicToLayout(descriptor, table, 0);
    int width = descriptor.publicColumns().size();
    return column -> column < width ? own.applyAsInt(column) : joined + column - width;
  }

  private List<RowCheck> checks(
      TableDescriptor descriptor, TableLayout table, BoundStatement.NewRow row) {
    List<RowCheck> checks = new ArrayList<>(ownChecks(descriptor, table, row));
    checks.addAll(RowChecks.ofPartition(descriptor, table, "", CheckKind.PARTITION, queries));
    return checks;
  }

  List<RowCheck> ownChecks(
      TableDescriptor descriptor, TableLayout table, BoundStatement.NewRow row) {
    List<RowCheck> checks = new ArrayList<>();
    for (BoundStatement.Check check : row.checks()) {
      checks.add(RowChecks.of(check, IndexedLayouts.publicToLayout(descriptor, table, 0), queries));
    }
    return checks;
  }

  /// The ids of the columns that an update assigns, and of the generated ones that read them. Null
  /// stands for all: a BEFORE trigger may set any column.
  static @Nullable List<Integer> changed(TableDescriptor table, List<Integer> assigned) {
    if (PartitionWrites.hasBeforeUpdate(table)) {
      return null;
    }
    List<Integer> changed = new ArrayList<>(assigned);
    for (ColumnDescriptor column : table.visibleColumns()) {
      String sql = column.defaultSql();
      if (column.isGenerated()
          && sql != null
          && (!StoredText.isResolved(sql)
              || !Collections.disjoint(StoredText.ownColumns(sql), assigned))) {
        changed.add(column.id());
      }
    }
    return changed;
  }

  List<GeneratedValue> generated(
      TableDescriptor descriptor,
      TableLayout table,
      BoundStatement.NewRow row,
      @Nullable List<Integer> changed) {
    table
        .expressions()
        .forEach(it -> Immutability.require(it.value(), descriptor.columns().get(it.ordinal())));
    List<GeneratedValue> values = new ArrayList<>();
    for (BoundStatement.Generated generated : row.generated()) {
      Expression value =
          queries
              .definitions()
              .translate(generated.value(), IndexedLayouts.publicToLayout(descriptor, table, 0))
              .getFirst();
      Immutability.require(value, generated.column());
      int id = generated.column().id();
      if (generated.column().isStored() && (changed == null || changed.contains(id))) {
        values.add(new GeneratedValue(table.ordinal(id), value));
      }
    }
    return values;
  }

  private static boolean updates(@Nullable ConflictClause clause) {
    return clause != null && clause.update() != null;
  }

  private @Nullable Conflict conflict(
      @Nullable ConflictClause clause, TableDescriptor descriptor, TableLayout table) {
    if (clause == null) {
      return null;
    }
    ConflictUpdate update = clause.update();
    Conflict.Action action =
        update == null ? new Conflict.Nothing() : action(update, descriptor, table);
    boolean readsStamp = update != null && update.readsStamp();

    IndexDescriptor named = clause.arbiter();
    List<IndexDescriptor> candidates = named == null ? descriptor.allIndexes() : List.of(named);
    if (!Each.any(candidates, IndexDescriptor::isDeferrableKey)) {
      return new Conflict(
          named == null ? List.of() : List.of(named.id()), false, action, readsStamp);
    }
    // PostgreSQL tries the keys in the order of their creation, up to the first deferrable one.
    List<Integer> earlier =
        candidates.stream()
            .filter(it -> it.id() != descriptor.primary().id() || !descriptor.hasImplicitKey())
            .filter(it -> it.isDeclaredUnique() || it.excludes())
            .sorted(Comparator.comparingLong(IndexDescriptor::oid))
            .takeWhile(it -> !it.isDeferrableKey())
            .map(IndexDescriptor::id)
            .toList();
    return new Conflict(earlier, true, action, readsStamp);
  }

  private Conflict.Action action(
      ConflictUpdate update, TableDescriptor descriptor, TableLayout table) {
    int width = table.columns().size();
    IntUnaryOperator pair = pairToLayout(descriptor, table);
    int stamp = 2 * descriptor.publicColumns().size();
    IntUnaryOperator places = column -> column == stamp ? 2 * width : pair.applyAsInt(column);
    Project project = update.values().values();
    if (RexUtil.SubQueryFinder.containsSubQuery(project) || project.getInput() instanceof Project) {
      Project overRow = ConflictRow.beneath(project, places);
      return new Conflict.Query(ConflictQuery.of(update, overRow, table, queries));
    }
    List<Expression> values = queries.definitions().translate(update.values(), places);
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      TableColumn column = table.columns().get(i);
      int assigned = update.assignedColumnIds().indexOf(column.id());
      row.add(assigned < 0 ? new Column(i, column.type()) : values.get(assigned));
    }
    return new Conflict.Assignments(row, update.condition() ? values.getLast() : null);
  }
}
