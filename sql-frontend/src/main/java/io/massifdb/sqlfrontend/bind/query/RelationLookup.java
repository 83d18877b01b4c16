package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.OmittedNames;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.context.SystemRelations;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the relation that a name means, along the search path.
public final class RelationLookup {
  /// Exactly one of `relation` and `system` is there.
  public record Found(
      String schema, @Nullable Relation relation, @Nullable SystemRelation system) {}

  private RelationLookup() {}

  /// @throws SqlException 42P01 when there is none
  public static Found find(List<String> name, int position, Scope scope) {
    BindContext context = scope.binding().context();
    CatalogSnapshot catalog = context.catalog();
    if (StoredText.isReference(name.getLast())) {
      Relation relation =
          CatalogNames.relation(name, catalog, context.databaseId(), List.of())
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.UNDEFINED_TABLE,
                      "relation with OID "
                          + StoredText.objectId(name.getLast())
                          + " does not exist"));
      return new Found(catalog.schema(relation.schemaId()).orElseThrow().name(), relation, null);
    }
    scope.usesQualifier(name, position);
    Found found =
        find(name, context.order(), context.systemTables())
            .orElseThrow(() ->
                Errors.at(
                    position,
                    OmittedNames.noRelation(
                        name,
                        String.join(
                            ".",
                            CatalogNames.withoutDatabase(name, catalog, context.databaseId())))));
    if (found.relation() instanceof TypeDescriptor type) {
      throw Errors.at(
          position, SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is a composite type");
    }
    return found;
  }

  /// The system table or the user's relation that comes first; a composite type counts as one.
  public static Optional<Found> find(List<String> name, SearchOrder order, SystemRelations system) {
    String last = name.getLast();
    return SearchOrder.first(
        system.schemas(name, order),
        schema ->
            SystemSchemas.isSystem(schema)
                ? system
                    .relation(schema, last, order.catalog().postgresVersion())
                    .map(it -> new Found(schema, null, it))
                : order
                    .catalog()
                    .relation(order.databaseId(), schema, last)
                    .filter(SearchOrder::isRelation)
                    .map(it -> new Found(schema, it, null)));
  }
}
