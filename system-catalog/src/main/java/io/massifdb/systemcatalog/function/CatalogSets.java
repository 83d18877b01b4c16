package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.listing.ResourceLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Functions about the catalog that return several columns.
final class CatalogSets {
  private CatalogSets() {}

  /// `pg_get_keywords()`: PostgreSQL's own list.
  static List<RecordValue> keywords(PostgresVersion version) {
    List<SqlType> types =
        List.of(SqlType.TEXT, SqlType.INTERNAL_CHAR, SqlType.BOOLEAN, SqlType.TEXT, SqlType.TEXT);
    List<RecordValue> rows = new ArrayList<>();
    for (String line : ResourceLines.at("keywords.txt", version)) {
      String[] fields = line.split("\t", -1);
      rows.add(
          new RecordValue(
              types, List.of(fields[0], fields[1], fields[2].equals("t"), fields[3], fields[4])));
    }
    return rows;
  }

  /// `pg_get_catalog_foreign_keys()`: the references among the system tables that MassifDB has.
  static List<RecordValue> foreignKeys() {
    SqlType names = SqlType.array(SqlType.TEXT);
    SqlType table = SqlType.of(TypeKind.REGCLASS);
    List<SqlType> types = List.of(table, names, table, names, SqlType.BOOLEAN, SqlType.BOOLEAN);
    List<RecordValue> rows = new ArrayList<>();
    for (String line : ResourceLines.of("foreign_keys.txt")) {
      String[] fields = line.split("\t", -1);
      Optional<SystemRelation> from =
          ListedRelations.ALL.merged(SystemSchemas.PG_CATALOG, fields[0]);
      Optional<SystemRelation> to = ListedRelations.ALL.merged(SystemSchemas.PG_CATALOG, fields[2]);
      if (from.isPresent() && to.isPresent()) {
        rows.add(
            new RecordValue(
                types,
                List.of(
                    (long) from.get().oid(),
                    ArrayValue.of(SqlType.TEXT, List.of(fields[1].split(",", -1))),
                    (long) to.get().oid(),
                    ArrayValue.of(SqlType.TEXT, List.of(fields[3].split(",", -1))),
                    fields[4].equals("t"),
                    fields[5].equals("t"))));
      }
    }
    return rows;
  }

  /// `pg_options_to_table(options)`: `name=value` taken apart.
  @SuppressWarnings("NullAway") // an option without value has a null there
  static List<RecordValue> options(ArrayValue options) {
    List<SqlType> types = List.of(SqlType.TEXT, SqlType.TEXT);
    List<RecordValue> rows = new ArrayList<>();
    for (Object option : options.values()) {
      if (option instanceof String text) {
        int equals = text.indexOf('=');
        List<@Nullable Object> row = new ArrayList<>();
        row.add(equals < 0 ? text : text.substring(0, equals));
        row.add(equals < 0 ? null : text.substring(equals + 1));
        rows.add(new RecordValue(types, row));
      }
    }
    return rows;
  }
}
