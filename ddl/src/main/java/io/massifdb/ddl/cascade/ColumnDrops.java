package io.massifdb.ddl.cascade;

import static io.massifdb.ddl.DdlContext.column;
import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.column.RowConstants;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.table.KeyChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import java.util.ArrayList;
import java.util.List;

/// DROP COLUMN, and the objects that go with the column.
public final class ColumnDrops {
  private ColumnDrops() {}

  public static SchemaChange drop(
      TableDescriptor table, AlterAction.DropColumn drop, DdlContext context) {
    String name = last(drop.column());
    if (table.column(name).isEmpty() && drop.ifExists()) {
      return SchemaChange.nothing(
          context.catalog(),
          "00000",
          "column \"%s\" of relation \"%s\" does not exist, skipping"
              .formatted(name, table.name()));
    }
    ColumnDescriptor column = column(table, drop.column());
    RowConstants.requireNone(table, context);
    List<String> dependants = dependants(table, column, context);
    if (!dependants.isEmpty() && !drop.cascade()) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop column %s of table %s because other objects depend on it"
              .formatted(name, table.name()),
          String.join("\n", dependants),
          "Use DROP ... CASCADE to drop the dependent objects too.");
    }
    SchemaChange change = withoutColumn(table, column, drop.cascade(), context);
    // Nothing else would tell the user that the rows no longer expire.
    return table.ttl() != null
            && change.catalog().table(table.id()).map(TableDescriptor::ttl).isEmpty()
        ? change.with(
            new SchemaChange.Notice("00000", "drop cascades to the TTL of table " + table.name()))
        : change;
  }

  /// Drops the column and everything that depends on it.
  public static SchemaChange withoutColumn(
      TableDescriptor table, int columnId, DdlContext context) {
    return withoutColumn(table, table.column(columnId), true, context);
  }

  private static SchemaChange withoutColumn(
      TableDescriptor table, ColumnDescriptor column, boolean cascade, DdlContext context) {
    int columnId = column.id();
    if (Each.any(
        table.columns(),
        it ->
            table.primary().uses(it.id())
                && (it.id() == columnId || GeneratedColumnRules.reads(it, column)))) {
      CatalogSnapshot keyless = KeyChange.dropWithColumn(table, cascade, context).catalog();
      return withoutColumn(
          keyless.table(table.id()).orElseThrow(), columnId, context.with(keyless));
    }
    CatalogSnapshot catalog = context.catalog();
    for (ColumnDescriptor other : table.columns()) {
      if (other.id() == columnId || GeneratedColumnRules.reads(other, column)) {

        catalog = Dependencies.without(table.id(), other.id(), context.with(catalog));
        catalog = Dependencies.withoutReferencesTo(table, other.id(), catalog);
      }
    }
    catalog =
        context
            .with(catalog)
            .store(
                ExpressionColumns.withoutUnused(
                    without(catalog.table(table.id()).orElse(table), column)))
            .catalog();
    for (SequenceDescriptor owned : catalog.ownedSequences(table.id(), columnId)) {
      catalog =
          Dependencies.without(owned.id(), 0, context.with(catalog.withoutRelation(owned.id())));
    }
    return SchemaChange.of(catalog);
  }

  private static List<String> dependants(
      TableDescriptor table, ColumnDescriptor column, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    String object = "column " + column.name() + " of table " + table.name();
    String what = " depends on " + object;
    List<String> found =
        new ArrayList<>(Dependents.lines(Dependents.ofColumn(table, column.id(), catalog), object));
    found.addAll(Dependents.lines(Dependents.triggersOf(table, column.id()), object));
    found.addAll(Dependents.lines(Dependents.ttlOf(table, column.id()), object));
    for (SequenceDescriptor sequence : catalog.ownedSequences(table.id(), column.id())) {
      List<Definition> others =
          catalog.dependents(sequence.id()).stream()
              .filter(it ->
                  it.owner().id() != table.id()
                      || it.kind() != Definition.Kind.DEFAULT
                      || it.number() != column.id())
              .toList();
      found.addAll(Dependents.lines(others, "sequence " + sequence.name()));
    }
    for (TableDescriptor child : context.catalog().referencing(table.id())) {
      for (ForeignKey key : child.foreignKeys()) {
        if (key.referencedTableId() == table.id()
            && key.referencedColumnIds().contains(column.id())
            && child.id() != table.id()) {
          found.add("constraint " + key.name() + " on table " + child.name() + what);
        }
      }
    }
    for (IndexDescriptor index : table.indexes()) {
      if (index.excludes()
          && !index.uses(column.id())
          && table.columns().stream()
              .anyMatch(it ->
                  index.uses(it.id()) && it.hidden() && GeneratedColumnRules.reads(it, column))) {
        found.add("constraint " + index.name() + " on table " + table.name() + what);
      }
    }
    for (ColumnDescriptor other : table.columns()) {
      if (GeneratedColumnRules.reads(other, column) && !other.hidden()) {
        found.add("column " + other.name() + " of table " + table.name() + what);
      }
    }
    return found;
  }

  /// Removes the column and the parts of its table that need it: indexes, checks, generated
  /// columns, foreign keys, triggers, policies and the TTL.
  private static TableDescriptor without(TableDescriptor table, ColumnDescriptor column) {
    TableDescriptor result =
        Dependents.ttlOf(table, column.id()).isEmpty() ? table : table.withTtl(null);
    for (Definition each : Definition.of(table)) {
      if (each.isOfPolicy() && each.dependsOn(table.id(), column.id())) {
        result = Policies.without(each.policy(), result);
      }
    }
    for (ColumnDescriptor other : table.columns()) {
      if (GeneratedColumnRules.reads(other, column)) {
        result = without(result, other);
      }
    }
    int id = column.id();
    List<IndexDescriptor> indexes =
        result.indexes().stream().filter(index -> !index.uses(id)).toList();
    List<CheckConstraint> checks =
        result.checks().stream().filter(it -> !it.columnIds().contains(id)).toList();
    List<Trigger> triggers = Each.map(Dependents.triggersOf(result, id), Definition::trigger);
    result =
        result
            .withTriggers(result.triggers().without(triggers::contains))
            .withIndexes(indexes)
            .withChecks(checks)
            .withForeignKeys(
                result.foreignKeys().stream().filter(it -> !it.columnIds().contains(id)).toList());
    return ExpressionColumns.without(result, column);
  }
}
