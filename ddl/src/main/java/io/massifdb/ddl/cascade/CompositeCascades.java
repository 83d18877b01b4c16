package io.massifdb.ddl.cascade;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.systemcatalog.dependency.Dependent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Refuses cascades that would lose more than in PostgreSQL. CASCADE drops a whole composite type
/// where PostgreSQL drops one field. That must not drop the other fields' values from a table, nor
/// a check, default, index, trigger or policy.
public final class CompositeCascades {
  private CompositeCascades() {}

  /// @param named the objects that the statement drops in any case, besides the members of dropped
  ///   schemas
  /// @param context the context before the change
  public static void requireHarmless(
      CatalogSnapshot after, Predicate<Relation> named, DdlContext context) {
    Predicate<Relation> asked = named.or(it -> after.schema(it.schemaId()).isEmpty());
    CatalogSnapshot before = context.catalog();
    after.tablesChangedSince(before).forEach(it -> requireRowsKept(it, before, after));
    for (TypeDescriptor type : before.types(context.databaseId())) {
      if (type.type().user() instanceof RowType
          && !asked.test(type)
          && after.relation(type.id()).isEmpty()) {
        requireNoColumn(type, before, after);
        requireNoDefinition(type, asked, before, after);
      }
    }
  }

  /// Applies the same rule to the row type of a table that is not dropped.
  private static void requireRowsKept(
      TableDescriptor table, CatalogSnapshot before, CatalogSnapshot after) {
    for (ColumnDescriptor column : before.table(table.id()).orElse(table).visibleColumns()) {
      List<Long> sources = column.type().rowTypeTables();
      TableDescriptor source =
          sources.isEmpty() ? null : after.table(sources.getFirst()).orElse(null);
      if (source != null
          && !column.isGenerated()
          && !Each.any(table.visibleColumns(), it -> it.id() == column.id())) {
        throw refusal(source, table, column);
      }
    }
  }

  private static void requireNoColumn(
      TypeDescriptor type, CatalogSnapshot before, CatalogSnapshot after) {
    for (TableDescriptor table : TypeUses.tables(type, before)) {
      ColumnDescriptor column = TypeDrops.visible(table, type.type());
      if (column != null && after.table(table.id()).isPresent()) {
        throw refusal(type, table, column);
      }
    }
  }

  /// Follows the domains, routines and views that were dropped with the type to their own
  /// dependents.
  private static void requireNoDefinition(
      TypeDescriptor type,
      Predicate<Relation> asked,
      CatalogSnapshot before,
      CatalogSnapshot after) {
    Deque<Relation> gone =
        new ArrayDeque<>(
            Each.filter(
                before.types(type.databaseId()), it -> TypeUses.uses(it.type(), type.type())));
    Set<Long> seen = new HashSet<>();
    while (!gone.isEmpty()) {
      Relation next = gone.removeFirst();
      if (asked.test(next) || !seen.add(next.id())) {
        continue;
      }
      for (Definition user : before.dependents(next.id())) {
        // PostgreSQL too drops a definition that names what the statement drops.
        if (Each.any(
            user.references(), it -> before.relation(it.objectId()).filter(asked).isPresent())) {
          continue;
        }
        if (after.relation(user.owner().id()).isPresent()
            || (user.owner() instanceof TableDescriptor view
                && view.isMaterializedView()
                && !asked.test(view))) {
          throw refusal(
              type,
              Dependents.describe(new Dependent.OfDefinition(user)),
              "Drop that first, or the composite type with CASCADE.");
        }
        gone.add(user.owner());
      }
    }
  }

  private static SqlException refusal(
      Relation type, TableDescriptor table, ColumnDescriptor column) {
    return refusal(
        type,
        "column %s of table %s".formatted(column.name(), table.name()),
        "Drop the column or change its type first.");
  }

  private static SqlException refusal(Relation type, String user, String hint) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "cannot drop a field of type %s because %s uses the type".formatted(type.name(), user),
        null,
        hint);
  }
}
