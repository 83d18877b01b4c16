package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;

/// Quotes identifiers for the SQL that DDL runs internally.
public final class Names {
  private Names() {}

  public static String quoted(String identifier) {
    return "\"" + identifier.replace("\"", "\"\"") + "\"";
  }

  /// Names the rows that belong to the table, which are those of its partitions but not of its
  /// heirs.
  public static String ownRows(TableDescriptor table, CatalogSnapshot catalog) {
    return table.only() + qualified(table, catalog);
  }

  public static String qualified(TableDescriptor table, CatalogSnapshot catalog) {
    String schema = catalog.schema(table.schemaId()).orElseThrow().name();
    return quoted(schema) + "." + quoted(table.name());
  }
}
