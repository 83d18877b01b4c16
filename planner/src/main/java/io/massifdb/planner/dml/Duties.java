package io.massifdb.planner.dml;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.WriteDuties;
import io.massifdb.planner.plan.WriteDuties.DeferrableKey;
import io.massifdb.planner.plan.WriteDuties.PlannedTrigger;
import io.massifdb.planner.rex.TableDefinitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the triggers, deferrable keys and temporal foreign keys that a write to a table involves.
/// The row triggers of a partitioned table fire as their clones in its leaves.
final class Duties {
  private Duties() {}

  /// @param assigned ids of the columns that an UPDATE among the events sets
  static WriteDuties of(
      TableDescriptor table,
      TableLayout layout,
      Set<Trigger.Event> events,
      List<Integer> assigned,
      TableDefinitions definitions) {
    List<PlannedTrigger> triggers = new ArrayList<>();
    for (Trigger trigger : table.triggers().list()) {
      for (Trigger.Event event : trigger.events()) {
        if (events.contains(event)
            && trigger.mode() != Trigger.Mode.DISABLED
            && !(table.hasLeaves() && trigger.forEachRow())
            && (event != Trigger.Event.UPDATE || watches(trigger, table, assigned))) {
          triggers.add(
              new PlannedTrigger(trigger, event, condition(trigger, table, layout, definitions)));
        }
      }
    }
    List<DeferrableKey> keys = new ArrayList<>();
    for (IndexDescriptor index : table.indexes()) {
      if (index.isDeferrableKey() && !events.contains(Trigger.Event.DELETE)) {
        keys.add(
            new DeferrableKey(
                index.oid(),
                index.columnIds().stream().map(layout::ordinal).toList(),
                layout.index(index.id()).condition(),
                index.nullsNotDistinct()));
      }
    }
    List<WriteDuties.PeriodReference> periods =
        events.contains(Trigger.Event.INSERT) || events.contains(Trigger.Event.UPDATE)
            ? periods(table, layout, definitions.catalog())
            : List.of();
    return triggers.isEmpty() && keys.isEmpty() && periods.isEmpty() && !table.isView()
        ? WriteDuties.NONE
        : new WriteDuties(
            triggers, SqlType.row(CatalogTypes.rowType(table)), table.isView(), keys, periods);
  }

  private static List<WriteDuties.PeriodReference> periods(
      TableDescriptor table, TableLayout layout, CatalogSnapshot catalog) {
    return PartitionTree.foreignKeys(catalog, table).stream()
        .filter(it -> it.period() && it.enforced() && !table.triggers().disables(it))
        .map(it ->
            new WriteDuties.PeriodReference(
                it.oid(), Each.map(it.columnIds(), layout::ordinal), it.matchFull()))
        .toList();
  }

  /// UPDATE OF a generated column fires when a column that it reads is set.
  private static boolean watches(Trigger trigger, TableDescriptor table, List<Integer> assigned) {
    if (leavesVectorAlone(trigger.action(), table, assigned)) {
      return false;
    }
    for (int id : trigger.columnIds()) {
      String value = table.column(id).isGenerated() ? table.column(id).defaultSql() : null;
      if (assigned.contains(id)
          || (value != null && !Collections.disjoint(StoredText.ownColumns(value), assigned))) {
        return true;
      }
    }
    return trigger.columnIds().isEmpty();
  }

  /// A built-in trigger computes a `tsvector` again only when a column of its text is set.
  private static boolean leavesVectorAlone(
      Trigger.Action action, TableDescriptor table, List<Integer> assigned) {
    return (action.builtIn() == Trigger.BuiltIn.TSVECTOR_UPDATE_TRIGGER
            || action.builtIn() == Trigger.BuiltIn.TSVECTOR_UPDATE_TRIGGER_COLUMN)
        && action.arguments().stream()
            .skip(2)
            .map(table::column)
            .allMatch(it -> it.isPresent() && !assigned.contains(it.get().id()));
  }

  private static @Nullable Expression condition(
      Trigger trigger, TableDescriptor table, TableLayout layout, TableDefinitions definitions) {
    String sql = trigger.conditionSql();
    if (sql == null) {
      return null;
    }
    List<ColumnDescriptor> shown = table.publicColumns();
    return definitions
        .translate(
            definitions.binder(table.databaseId()).triggerCondition(table, sql),
            column ->
                column / shown.size() * layout.columns().size()
                    + layout.ordinal(shown.get(column % shown.size()).id()))
        .getFirst();
  }
}
