package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.ObjectNames;
import io.massifdb.sqlfrontend.parser.RelationNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Views, defaults, checks and indexes are kept as text: it follows when a table, a sequence, a type
 * or a schema is renamed.
 */
public final class MovedRelations {
  /** By schema and name. */
  private final Map<List<String>, List<String>> moved = new HashMap<>();

  private final Set<List<String>> all = new HashSet<>();

  private MovedRelations(CatalogSnapshot changed, DdlContext context) {
    for (Relation before : context.catalog().relations()) {
      Relation after = changed.relation(before.id()).orElse(null);
      if (after != null && before.databaseId() == context.databaseId()) {
        List<String> old = name(before, context.catalog());
        all.add(old);
        if (!old.equals(name(after, changed))) {
          moved.put(old, name(after, changed));
        }
      }
    }
  }

  /**
   * @param context before the change
   */
  public static SchemaChange followed(SchemaChange change, DdlContext context) {
    MovedRelations names = new MovedRelations(change.catalog(), context);
    if (names.moved.isEmpty()) {
      return change;
    }
    CatalogSnapshot catalog = change.catalog();
    for (TableDescriptor table : change.catalog().tables(context.databaseId())) {
      String schema =
          name(context.catalog().relation(table.id()).orElse(table), context.catalog()).getFirst();
      TableDescriptor followed = names.followed(table, schema);
      if (!followed.equals(table)) {
        catalog = catalog.with(followed.withVersion(table.version() + 1));
      }
    }
    return change.then(SchemaChange.of(catalog));
  }

  private TableDescriptor followed(TableDescriptor table, String schema) {
    UnaryOperator<String> follow = sql -> ObjectNames.replace(sql, parts -> renamed(parts, schema));
    TableDescriptor result = table;
    String view = table.viewSql();
    if (view != null) {
      result =
          result.withViewSql(
              follow.apply(RelationNames.replace(view, parts -> moved.getOrDefault(parts, parts))));
    }
    for (ColumnDescriptor column : table.columns()) {
      String sql = column.defaultSql();
      if (sql != null) {
        result = result.withColumn(column.id(), it -> it.withDefault(follow.apply(sql)));
      }
    }
    List<IndexDescriptor> indexes = new ArrayList<>();
    for (IndexDescriptor index : table.indexes()) {
      String sql = index.predicateSql();
      indexes.add(
          sql == null ? index : index.withCondition(follow.apply(sql), index.conditionColumnId()));
    }
    return result
        .withIndexes(indexes)
        .withChecks(
            table.checks().stream()
                .map(it -> it.withExpression(follow.apply(it.expressionSql())))
                .toList());
  }

  /** A name without schema is taken to mean what is beside the table, or else in {@code public}. */
  private List<String> renamed(List<String> parts, String schema) {
    if (parts.size() > 1) {
      return moved.getOrDefault(parts, parts);
    }
    List<String> beside = List.of(schema, parts.getFirst());
    List<String> meant = all.contains(beside) ? beside : List.of("public", parts.getFirst());
    List<String> after = moved.get(meant);
    if (after == null || SqlType.fromName(parts.getFirst()) != null) {
      return parts;
    }
    return after.getFirst().equals(meant.getFirst()) ? List.of(after.getLast()) : after;
  }

  private static List<String> name(Relation relation, CatalogSnapshot catalog) {
    String schema = catalog.schema(relation.schemaId()).map(SchemaDescriptor::name).orElse("");
    return List.of(schema, relation.name());
  }
}
