package io.massifdb.importer;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The names that one server knows. An object of a schema is there with and without the schema.
final class Vocabulary {
  /// A function with more arguments counts as having so many.
  static final int ARGUMENTS_MAX = 8;

  enum Kind {
    /// By name alone.
    ROUTINE,
    /// A routine of the server itself or of an extension.
    BUILT_IN,
    /// A function or plain aggregate, as its name, a slash and the number of arguments.
    CALL,
    RELATION,
    /// A column of a system table.
    COLUMN,
    TYPE,
    SCHEMA,
    SETTING
  }

  private record Name(Kind kind, String text) {}

  private final Set<Name> names = new HashSet<>();

  Vocabulary(Server server) throws ImportException {
    for (List<String> row :
        server.rows(
            """
            SELECT nspname, proname, pronargs - pronargdefaults,
              CASE WHEN provariadic = 0 THEN pronargs ELSE 100 END,
              prokind <> 'p' AND p.oid NOT IN (SELECT aggfnoid::oid FROM pg_aggregate WHERE aggkind <> 'n'),
              nspname = 'pg_catalog' OR p.oid IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
            FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace\
            """)) {
      add(Kind.ROUTINE, row.get(0), row.get(1));
      if (row.get(5).equals("t")) {
        add(Kind.BUILT_IN, row.get(0), row.get(1));
      }
      int most =
          row.get(4).equals("t") ? Math.min(ARGUMENTS_MAX, Integer.parseInt(row.get(3))) : -1;
      for (int count = Integer.parseInt(row.get(2)); count <= most; count++) {
        add(Kind.CALL, row.get(0), row.get(1) + "/" + count);
      }
    }
    // Temporary tables come and go.
    for (List<String> row :
        server.rows(
            """
            SELECT 'RELATION', nspname, relname FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relkind NOT IN ('i', 'I', 't') AND relpersistence <> 't'
            UNION ALL SELECT 'TYPE', nspname, typname FROM pg_type JOIN pg_namespace n ON n.oid = typnamespace
            WHERE nspname !~ '^pg_temp' AND typcategory <> 'A'
            UNION ALL SELECT DISTINCT 'COLUMN', '', attname FROM pg_attribute
              JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
            WHERE nspname IN ('pg_catalog', 'information_schema') AND attnum > 0
            UNION ALL SELECT 'SCHEMA', '', nspname FROM pg_namespace
            UNION ALL SELECT 'SETTING', '', lower(name)::name FROM pg_settings\
            """)) {
      add(Kind.valueOf(row.get(0)), row.get(1), row.get(2));
    }
  }

  private void add(Kind kind, String schema, String name) {
    names.add(new Name(kind, name));
    if (!schema.isEmpty()) {
      names.add(new Name(kind, schema + "." + name));
    }
  }

  boolean has(Kind kind, String name) {
    return names.contains(new Name(kind, name));
  }
}
