package io.massifdb.systemcatalog.informationschema;

import io.massifdb.expression.text.TextEncoding;
import io.massifdb.systemcatalog.pgcatalog.PgCollation;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.List;

/// The views of `information_schema` about collations.
public final class InformationCollations {
  private InformationCollations() {}

  public static List<SystemTable> tables() {
    return List.of(
        view("collations", "pad_attribute", "NO PAD"),
        view(
            "collation_character_set_applicability",
            "character_set_name",
            TextEncoding.UTF8.name()));
  }

  /// A view with a row for each collation, and one further column whose value all of them share.
  private static SystemTable view(String name, String column, String value) {
    return new StandardView(
        name,
        (rows, database) -> {
          for (PgCollation.Named it : PgCollation.names(database)) {
            StandardView.name(
                    rows.add(), "collation", database.schemaName(it.schema()), it.name(), database)
                .set(column, value);
          }
        });
  }
}
