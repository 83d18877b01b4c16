package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;

/** Identifiers in the statements that definitions run: always in quotes. */
public final class Names {
  private Names() {}

  public static String quoted(String identifier) {
    return "\"" + identifier.replace("\"", "\"\"") + "\"";
  }

  /** With its schema. */
  public static String qualified(TableDescriptor table, CatalogSnapshot catalog) {
    String schema = catalog.schema(table.schemaId()).orElseThrow().name();
    return quoted(schema) + "." + quoted(table.name());
  }
}
