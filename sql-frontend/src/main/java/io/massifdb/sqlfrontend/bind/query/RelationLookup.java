package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the relation that a name means, along the search path.
public final class RelationLookup {
  /// Exactly one of `relation` and `system` is there.
  public record Found(String schema, @Nullable Relation relation, @Nullable SystemTable system) {}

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
    List<String> parts =
        Errors.placed(
            position, () -> CatalogNames.withoutDatabase(name, catalog, context.databaseId()));
    List<String> schemas =
        parts.size() == 1 ? CatalogNames.withImplicit(context.searchPath()) : parts.subList(0, 1);
    Found yielding = null;
    for (String given : schemas) {
      String schema = CatalogNames.schema(given, context.searchPath());
      if (SystemSchemas.isSystem(schema)) {
        Optional<SystemTable> system = context.systemTables().find(schema, parts.getLast());
        if (system.isPresent()) {
          yielding = new Found(schema, null, system.get());
          if (!system.get().yields()) {
            return yielding;
          }
        }
        continue;
      }
      Relation relation =
          catalog.relation(context.databaseId(), schema, parts.getLast()).orElse(null);
      if (relation instanceof TypeDescriptor type) {
        if (type.type().row() != null) {
          throw Errors.at(
              position, SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is a composite type");
        }
      } else if (relation != null) {
        scope.access().uses(relation.schemaId());
        return new Found(schema, relation, null);
      }
    }
    if (yielding != null) {
      return yielding;
    }
    throw Errors.at(
        position,
        SqlState.UNDEFINED_TABLE,
        "relation \"" + String.join(".", parts) + "\" does not exist");
  }
}
