package io.massifdb.catalog;

import java.util.List;

/// Names and oids of what every database has from the start.
public final class SystemSchemas {
  public static final String PG_CATALOG = "pg_catalog";
  public static final String INFORMATION_SCHEMA = "information_schema";
  public static final String PUBLIC = "public";

  /// MassifDB's own tables: nodes and ranges.
  public static final String MASSIF_INTERNAL = "massif_internal";

  /// PostgreSQL's own fixed oid.
  public static final long PG_CATALOG_OID = 11;

  /// The oid that PostgreSQL 15's `initdb` assigns.
  public static final long INFORMATION_SCHEMA_OID = 13183;

  public static final long MASSIF_INTERNAL_OID = 15000;

  /// Ids from here on belong to objects that users create.
  public static final long FIRST_USER_OID = 16384;

  private SystemSchemas() {}

  /// Whether a relation's name is of the kind that PostgreSQL keeps for its catalogs and their
  /// indexes. Maintenance scripts also name those that MassifDB does not have.
  public static boolean isSystemName(List<String> parts) {
    if (parts.size() == 1) {
      return parts.getFirst().startsWith("pg_");
    }
    String schema = parts.get(parts.size() - 2);
    return isSystem(schema) || schema.equals("pg_toast");
  }

  public static boolean isSystem(String schemaName) {
    return schemaName.equals(PG_CATALOG)
        || schemaName.equals(INFORMATION_SCHEMA)
        || schemaName.equals(MASSIF_INTERNAL);
  }
}
