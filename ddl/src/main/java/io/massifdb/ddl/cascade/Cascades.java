package io.massifdb.ddl.cascade;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.expression.text.Quoting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Builds the "drop cascades to" notice. It lists all dropped objects except those that the
/// statement names and their own parts.
public final class Cascades {
  private final DdlContext context;
  private final List<String> gone = new ArrayList<>();

  private Cascades(DdlContext context) {
    this.context = context;
  }

  /// Adds the notice to the change.
  ///
  /// @param asked the ids of the relations that the statement names
  /// @param context the context before the change
  public static SchemaChange withNotice(SchemaChange change, Set<Long> asked, DdlContext context) {
    Cascades cascades = new Cascades(context);
    change.catalog().changesSince(context.catalog()).stream()
        .flatMap(
            it -> it.before() instanceof Relation relation ? Stream.of(relation) : Stream.empty())
        .filter(relation ->
            relation.databaseId() == context.databaseId() && !asked.contains(relation.id()))
        .sorted(Comparator.comparingLong(Relation::id))
        .forEach(relation -> cascades.compare(relation, change.catalog()));
    List<String> gone = cascades.gone;
    for (DescriptorChange each : change.catalog().changesSince(context.catalog())) {
      if (each.after() == null && each.before() instanceof Relation dropped) {
        gone.addAll(FunctionUsers.of(dropped, context.catalog()));
      }
    }
    return switch (gone.size()) {
      case 0 -> change;
      case 1 ->
          change.with(new SchemaChange.Notice("00000", "drop cascades to " + gone.getFirst()));
      default ->
          change.with(
              new SchemaChange.Notice(
                  "00000",
                  "drop cascades to " + gone.size() + " other objects",
                  "drop cascades to " + String.join("\ndrop cascades to ", gone)));
    };
  }

  private void compare(Relation before, CatalogSnapshot after) {
    Relation left = after.relation(before.id()).orElse(null);
    boolean owned = before instanceof SequenceDescriptor sequence && sequence.ownerTableId() != 0;
    boolean withParent =
        before instanceof TableDescriptor table
            && table.partitioning().boundingId() != 0
            && after.relation(table.partitioning().boundingId()).isEmpty();
    if (left == null && before instanceof RoutineDescriptor) {
      gone.add(Dependents.describe(before));
    } else if (left == null && !owned && !withParent) {
      gone.add(before.kindName() + " " + name(before));
    } else if (before instanceof TableDescriptor table && left instanceof TableDescriptor rest) {
      compare(table, rest);
    }
  }

  private void compare(TableDescriptor before, TableDescriptor after) {
    if (before.version() == after.version()) {
      return;
    }
    String of = " of table " + name(before);
    for (ColumnDescriptor column : before.visibleColumns()) {
      ColumnDescriptor left = after.findColumn(column.id()).orElse(null);
      if (left == null || left.hidden()) {
        gone.add("column " + column.name() + of);
      } else if (column.defaultSql() != null && left.defaultSql() == null) {
        gone.add("default value for column " + column.name() + of);
      }
    }
    for (Trigger trigger : before.triggers().list()) {
      if (!after.triggers().has(trigger.oid())) {
        gone.add("trigger " + trigger.name() + " on " + before.kindName() + " " + name(before));
      }
    }
    for (Policy policy : before.properties().security().policies()) {
      if (after.properties().security().policy(policy.name()).isEmpty()) {
        gone.add("policy " + policy.name() + " on table " + name(before));
      }
    }
    if (before.ttl() != null && after.ttl() == null) {
      gone.add("the TTL" + of);
    }
    for (CheckConstraint check : before.checks()) {
      if (!after.hasConstraint(check.name()) && isWhole(check.columnIds(), after)) {
        gone.add("constraint " + check.name() + " on table " + name(before));
      }
    }
    for (IndexDescriptor index : before.indexes()) {
      List<Integer> read = new ArrayList<>();
      for (ColumnDescriptor column : before.columns()) {
        if (index.uses(column.id())) {
          String text = column.defaultSql();
          read.addAll(
              column.hidden() && text != null ? StoredText.ownColumns(text) : List.of(column.id()));
        }
      }
      if (after.index(index.name()).isEmpty() && isWhole(read, after)) {
        gone.add("index " + index.name());
      }
    }
    for (ForeignKey key : before.foreignKeys()) {
      if (after.foreignKeys().stream().noneMatch(left -> left.name().equals(key.name()))) {
        gone.add("constraint " + key.name() + " on table " + name(before));
      }
    }
  }

  /// An object that is dropped with a column of its own table is not reported.
  private static boolean isWhole(List<Integer> columnIds, TableDescriptor table) {
    return columnIds.stream()
        .allMatch(id -> table.findColumn(id).filter(it -> !it.hidden()).isPresent());
  }

  /// Qualifies the name if its schema is not on the search path.
  private String name(Relation relation) {
    String schema =
        context.catalog().schema(relation.schemaId()).map(SchemaDescriptor::name).orElse("");
    String name = Quoting.identifier(relation.name());
    return context.searchPath().contains(schema) ? name : Quoting.identifier(schema) + "." + name;
  }
}
