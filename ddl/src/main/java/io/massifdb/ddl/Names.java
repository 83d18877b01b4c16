package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;

/// Quotes identifiers for the SQL that DDL runs internally.
public final class Names {
  private Names() {}

  public static String quoted(String identifier) {
    return "\"" + identifier.replace("\"", "\"\"") + "\"";
  }

  public static String qualified(TableDescriptor table, CatalogSnapshot catalog) {
    String schema = catalog.schema(table.schemaId()).orElseThrow().name();
    return quoted(schema) + "." + quoted(table.name());
  }
}
