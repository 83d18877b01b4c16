package io.massifdb.ddl.inheritance;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.table.ParentLikeness;
import io.massifdb.ddl.table.TableDefinition;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Gives a table parents and takes them away: INHERITS, INHERIT and NO INHERIT.
public final class Parents {
  private Parents() {}

  /// CREATE TABLE with INHERITS.
  public static SchemaChange create(Ddl.CreateTable written, DdlContext context) {
    if (written.partitions().by() != null) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "cannot create partitioned table as inheritance child");
    }
    List<TableDescriptor> parents = new ArrayList<>();
    SchemaChange change =
        TableDefinition.inheriting(
            ColumnTypes.resolved(written, context),
            () -> {
              written
                  .partitions()
                  .parents()
                  .forEach(name ->
                      parents.add(parent(name, Each.map(parents, TableDescriptor::id), context)));
              return parents;
            },
            context);
    if (parents.isEmpty()) {
      return change; // IF NOT EXISTS has found the table.
    }
    change = Definitions.resolveChanged(change, context);
    TableDescriptor table =
        change.catalog().tablesChangedSince(context.catalog()).stream()
            .filter(
                it -> it.inheritance().hasParents() && context.catalog().table(it.id()).isEmpty())
            .findFirst()
            .orElseThrow();
    for (TableDescriptor named : parents) {
      TableDescriptor parent = change.catalog().table(named.id()).orElseThrow();
      requireSameLifetime(parent, table, change.catalog());
      CatalogSnapshot listed = InheritanceTree.listing(change.catalog(), parent, table.id(), true);
      change = change.then(InheritedConstraints.ofNew(table.id(), parent, context.with(listed)));
    }
    return change;
  }

  /// @param others the ids of the parents that the table already has
  private static TableDescriptor parent(SqlIdentifier name, List<Long> others, DdlContext context) {
    if (!(context.existing(name) instanceof TableDescriptor parent)
        || parent.kind() != TableDescriptor.Kind.TABLE) {
      throw wrongKind("inherited relation \"" + last(name) + "\" is not a table or foreign table");
    }
    if (parent.isPartitioned()) {
      throw wrongKind("cannot inherit from partitioned table \"" + parent.name() + "\"");
    }
    if (parent.partitioning().boundingId() != 0) {
      throw wrongKind("cannot inherit from partition \"" + parent.name() + "\"");
    }
    context.requireOwner(parent);
    if (others.contains(parent.id())) {
      throw new SqlException(
          SqlState.DUPLICATE_TABLE,
          "relation \"" + parent.name() + "\" would be inherited from more than once");
    }
    return parent;
  }

  /// All sessions share the parent's list of children, so it cannot name a temporary table of one.
  private static void requireSameLifetime(
      TableDescriptor parent, TableDescriptor table, CatalogSnapshot catalog) {
    if (isTemporary(parent, catalog) && !isTemporary(table, catalog)) {
      throw wrongKind("cannot inherit from temporary relation \"" + parent.name() + "\"");
    }
    if (isTemporary(table, catalog) && !isTemporary(parent, catalog)) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a temporary table cannot inherit from permanent table \"" + parent.name() + "\"")
          .withHint("Use LIKE to copy its columns.");
    }
  }

  private static boolean isTemporary(TableDescriptor table, CatalogSnapshot catalog) {
    return CatalogNames.isTemporary(catalog.schema(table.schemaId()).orElseThrow().name());
  }

  static SchemaChange set(TableDescriptor table, AlterAction.SetParent action, DdlContext context) {
    if (table.kind() != TableDescriptor.Kind.TABLE) {
      throw wrongKind("\"" + table.name() + "\" is not a table");
    }
    if (table.partitioning().boundingId() != 0) {
      throw wrongKind("cannot change inheritance of a partition");
    }
    if (table.isPartitioned()) {
      throw wrongKind("cannot change inheritance of partitioned table");
    }
    return action.inherits()
        ? add(table, action.parent(), context)
        : remove(table, action.parent(), context);
  }

  private static SchemaChange add(TableDescriptor table, SqlIdentifier name, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    TableDescriptor parent = parent(name, table.inheritance().parentIds(), context);
    requireSameLifetime(parent, table, catalog);
    if (Each.any(InheritanceTree.subtree(catalog, table), it -> it.id() == parent.id())) {
      throw new SqlException(SqlState.DUPLICATE_TABLE, "circular inheritance not allowed")
          .withDetail(
              "\"%s\" is already a child of \"%s\".".formatted(parent.name(), table.name()));
    }
    for (Trigger trigger : table.triggers().list()) {
      if (trigger.forEachRow() && trigger.hasTransitionTables()) {
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "trigger \"%s\" prevents table \"%s\" from becoming an inheritance child"
                    .formatted(trigger.name(), table.name()))
            .withDetail(
                "ROW triggers with transition tables are not supported in inheritance"
                    + " hierarchies.");
      }
    }
    ParentLikeness.require(InheritedConstraints.handedDown(parent), table, context);
    List<Long> ids = new ArrayList<>(table.inheritance().parentIds());
    ids.add(parent.id());
    return context
        .with(InheritanceTree.listing(catalog, parent, table.id(), true))
        .store(
            InheritanceTree.withOrphansAdopted(catalog, table)
                .inheriting(it -> it.withParents(ids)));
  }

  private static SchemaChange remove(
      TableDescriptor table, SqlIdentifier name, DdlContext context) {
    TableDescriptor parent = context.table(name);
    if (!table.inheritance().parentIds().contains(parent.id())) {
      throw new SqlException(
          SqlState.UNDEFINED_TABLE,
          "relation \"%s\" is not a parent of relation \"%s\""
              .formatted(parent.name(), table.name()));
    }
    CatalogSnapshot catalog = InheritanceTree.listing(context.catalog(), parent, table.id(), false);
    TableDescriptor left =
        table.inheriting(
            it -> it.withParents(Each.filter(it.parentIds(), id -> id != parent.id())));
    return context.with(catalog).store(InheritanceTree.withOrphansAdopted(catalog, left));
  }

  private static SqlException wrongKind(String message) {
    return new SqlException(SqlState.WRONG_OBJECT_TYPE, message);
  }
}
