package io.massifdb.ddl.declaration;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Commented;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs after DDL, so that no statement has to mind comments and declarations itself.
public final class DeclarationUpkeep {

  private DeclarationUpkeep() {}

  /// Removes the statistics objects of dropped columns, and the comments on parts that are gone,
  /// which a new part of the same name must not get.
  ///
  /// @param before the catalog before the change
  public static SchemaChange withoutOrphans(SchemaChange change, CatalogSnapshot before) {
    CatalogSnapshot catalog = change.catalog();
    for (DescriptorChange each : change.catalog().changesSince(before)) {
      Descriptor changed = each.after();
      if (changed instanceof TableDescriptor table
          && !table.declarations().statistics().isEmpty()) {
        changed = withoutLostStatistics(table);
        catalog = catalog.with(changed);
      }
      // A collation is in its schema, and its comment in the database.
      if (each.before() instanceof SchemaDescriptor schema && !schema.collations().isEmpty()) {
        catalog = pruned(catalog.database(schema.databaseId()).orElse(null), catalog, true);
      } else {
        catalog = pruned(changed, catalog, false);
      }
    }
    return change.then(SchemaChange.of(catalog));
  }

  private static TableDescriptor withoutLostStatistics(TableDescriptor table) {
    List<Integer> columns = Each.map(table.visibleColumns(), ColumnDescriptor::id);
    return table.declaring(all ->
        all.withStatistics(
            Each.filter(all.statistics(), it -> columns.containsAll(it.columnIds()))));
  }

  /// @param next whether the descriptor needs a new version for it
  private static CatalogSnapshot pruned(
      @Nullable Descriptor holder, CatalogSnapshot catalog, boolean next) {
    if (!(holder instanceof Commented commented)) {
      return catalog;
    }
    ObjectComments kept = commented.comments().keeping(it -> has(holder, it, catalog));
    return kept.equals(commented.comments())
        ? catalog
        : catalog.with(commented.withComments(kept).withVersion(holder.version() + (next ? 1 : 0)));
  }

  private static boolean has(
      Descriptor holder, ObjectComments.Target part, CatalogSnapshot catalog) {
    String name = part.name();
    return switch (holder) {
      case TableDescriptor table ->
          switch (part.kind()) {
            case "column" -> table.column(name).isPresent();
            case "index" -> table.index(name).isPresent();
            case StatisticsObject.COMMENT_KIND -> table.declarations().statistics(name).isPresent();
            case "constraint" ->
                table.hasConstraint(name)
                    || NotNullNames.column(table, name).isPresent()
                    || table.triggers().named(name).isPresent();
            default -> true;
          };
      case TypeDescriptor type -> {
        RowType row = type.type().row();
        DomainType domain = type.type().domain();
        yield switch (part.kind()) {
          case "column" -> row != null && row.indexOf(name) >= 0;
          case "constraint" ->
              domain != null
                  && (Each.any(domain.checks(), it -> it.name().equals(name))
                      || NotNullNames.of(type).equals(Optional.of(name)));
          default -> true;
        };
      }
      case DatabaseDescriptor database ->
          switch (part.kind()) {
            case "cast" -> Each.any(database.casts().casts(), it -> it.id() == part.id());
            case "publication" -> Each.any(database.publications(), it -> it.id() == part.id());
            case EventTrigger.KIND ->
                Each.any(database.eventTriggers(), it -> it.id() == part.id());
            case "collation" ->
                Each.any(
                    catalog.schemas(database.id()),
                    schema -> Each.any(schema.collations(), it -> it.id() == part.id()));
            default -> true;
          };
      default -> true;
    };
  }
}
