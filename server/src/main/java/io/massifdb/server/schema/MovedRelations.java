package io.massifdb.server.schema;

import io.massifdb.sqlfrontend.catalog.CatalogSnapshot;
import io.massifdb.sqlfrontend.catalog.Relation;
import io.massifdb.sqlfrontend.catalog.SchemaDescriptor;
import io.massifdb.sqlfrontend.catalog.TableDescriptor;
import io.massifdb.sqlfrontend.parser.RelationNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Views keep the text of their query: it follows when a relation or a schema is renamed. */
final class MovedRelations {
  private MovedRelations() {}

  /**
   * @param context before the change
   */
  static SchemaChange followed(SchemaChange change, SchemaContext context) {
    Map<List<String>, List<String>> moved = new HashMap<>();
    for (Relation before : context.catalog().relations()) {
      Relation after = change.catalog().relation(before.id()).orElse(null);
      if (after != null && before.databaseId() == context.databaseId()) {
        List<String> name = name(after, change.catalog());
        if (!name(before, context.catalog()).equals(name)) {
          moved.put(name(before, context.catalog()), name);
        }
      }
    }
    if (moved.isEmpty()) {
      return change;
    }
    CatalogSnapshot catalog = change.catalog();
    for (TableDescriptor view : change.catalog().tables(context.databaseId())) {
      String sql = view.viewSql();
      if (sql != null) {
        String followed = RelationNames.replace(sql, parts -> moved.getOrDefault(parts, parts));
        if (!followed.equals(sql)) {
          catalog = catalog.with(view.withViewSql(followed).withVersion(view.version() + 1));
        }
      }
    }
    return change.then(SchemaChange.of(catalog));
  }

  private static List<String> name(Relation relation, CatalogSnapshot catalog) {
    String schema = catalog.schema(relation.schemaId()).map(SchemaDescriptor::name).orElse("");
    return List.of(schema, relation.name());
  }
}
