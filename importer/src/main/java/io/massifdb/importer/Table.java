package io.massifdb.importer;

import java.util.List;

/// A table or partition of the source that holds rows. Its names are quoted for SQL.
///
/// @param columns all of them, with commas
/// @param storedColumns without the generated ones
record Table(String name, String columns, String storedColumns) {
  /// The tables that logical replication carries.
  static List<Table> logged(Server source) throws ImportException {
    return list(source, "p");
  }

  static List<Table> unlogged(Server source) throws ImportException {
    return list(source, "u");
  }

  private static List<Table> list(Server source, String persistence) throws ImportException {
    String columns =
        "(SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_attribute"
            + " WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped";
    return source
        .rows(
            "SELECT c.oid::regclass::text, %s), %s AND attgenerated = '') %s AND relkind = 'r' AND relpersistence = '%s' ORDER BY 1"
                .formatted(columns, columns, source.scope().relations(), persistence))
        .stream()
        .map(row -> new Table(row.get(0), row.get(1), row.get(2)))
        .toList();
  }
}
