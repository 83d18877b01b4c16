package io.massifdb.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A digest of the definition of each object in the source's database. Logical replication carries
/// no DDL, so a change of it must stop the import.
///
/// It comes from one query and not from `pg_dump`, which cannot connect during the cut-over. What
/// maintenance changes, such as the files of a table or the oid of an index, is left out.
///
/// @param digests by the description of the object
record SchemaFingerprint(Map<String, String> digests) {
  private static final int CHANGES_NAMED = 10;

  /// Their rows of users count as they are. Oids below 16384 are built in.
  private static final String OTHER_CATALOGS =
      Stream.of(
              "pg_extension",
              "pg_collation",
              "pg_conversion",
              "pg_operator",
              "pg_opclass",
              "pg_cast",
              "pg_language",
              "pg_default_acl",
              "pg_statistic_ext",
              "pg_event_trigger",
              "pg_foreign_server",
              "pg_ts_dict")
          .map("UNION ALL SELECT tableoid, oid, x::text FROM %s x WHERE oid >= 16384 "::formatted)
          .collect(Collectors.joining());

  private static String query(Scope scope) {
    return """
    WITH schemas AS (SELECT n.oid FROM pg_namespace n WHERE %1$s),
    relations AS (SELECT * FROM pg_class WHERE relnamespace IN (TABLE schemas) AND %2$s),
    objects (catalog, id, definition) AS (
      SELECT 'pg_class'::regclass::oid, c.oid, ROW(c.oid, relkind, relpersistence, relowner,
        coalesce(relacl, acldefault(CASE relkind WHEN 'S' THEN 's' ELSE 'r' END::"char", relowner)),
        relreplident, relrowsecurity, relforcerowsecurity, relpartbound,
        CASE relkind WHEN 'v' THEN reloptions END,
        ARRAY(SELECT inhparent FROM pg_inherits WHERE inhrelid = c.oid ORDER BY 1),
        (SELECT s FROM pg_sequence s WHERE seqrelid = c.oid),
        ARRAY(SELECT ROW(refobjid, refobjsubid) FROM pg_depend WHERE relkind = 'S'
          AND classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'a'),
        ARRAY(SELECT ROW(attnum, attname, atttypid, atttypmod, attcollation, attnotnull,
            attidentity, attgenerated, attacl, adbin)
          FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
          WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum))::text
      FROM relations c WHERE relkind NOT IN ('i', 'I')
      UNION ALL SELECT 'pg_class'::regclass, indexrelid,
        (to_jsonb(x) - '{indexrelid,indcheckxmin,indisclustered}'::text[])::text
      FROM pg_index x WHERE indisvalid AND indrelid IN (SELECT oid FROM relations)
      UNION ALL SELECT tableoid, oid, (to_jsonb(x) - 'conindid')::text
      FROM pg_constraint x WHERE connamespace IN (TABLE schemas) AND %3$s
      UNION ALL SELECT tableoid, oid, x::text
      FROM pg_trigger x WHERE NOT tgisinternal AND tgrelid IN (SELECT oid FROM relations)
      UNION ALL SELECT tableoid, oid, x::text
      FROM pg_policy x WHERE polrelid IN (SELECT oid FROM relations)
      UNION ALL SELECT tableoid, oid, x::text
      FROM pg_rewrite x WHERE ev_class IN (SELECT oid FROM relations)
      UNION ALL SELECT tableoid, oid, x::text FROM pg_proc x WHERE pronamespace IN (TABLE schemas)
      UNION ALL SELECT tableoid, oid, x::text FROM pg_namespace x WHERE oid IN (TABLE schemas)
      UNION ALL SELECT tableoid, oid, ROW(x,
        ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = x.oid ORDER BY enumsortorder))::text
      FROM pg_type x WHERE typnamespace IN (TABLE schemas) AND typarray <> 0
        AND typrelid NOT IN (SELECT oid FROM relations WHERE relkind <> 'c') AND %5$s
      UNION ALL SELECT tableoid, oid, ROW(x, ARRAY(SELECT m FROM pg_ts_config_map m
        WHERE mapcfg = x.oid ORDER BY maptokentype, mapseqno))::text
      FROM pg_ts_config x WHERE oid >= 16384
      %4$s)
    SELECT o.type || ' ' || o.identity, encode(sha256(convert_to(ROW(definition,
      ARRAY(SELECT ROW(objsubid, description) FROM pg_description
        WHERE classoid = catalog AND objoid = id ORDER BY objsubid))::text,
      current_setting('server_encoding'))), 'hex')
    FROM objects, pg_identify_object(catalog, id, 0) o WHERE o.identity !~ '^pg_temp'\
    """
        .formatted(
            scope.schemas(),
            scope.keeps("oid"),
            scope.keeps("conrelid"),
            OTHER_CATALOGS,
            scope.keeps("typrelid"));
  }

  static SchemaFingerprint of(Server source) throws ImportException {
    // Compiling the query would take longer than running it.
    return of(source.rows("SET LOCAL jit = off; " + query(source.scope())));
  }

  /// @param rows each an object and its digest
  static SchemaFingerprint of(List<List<String>> rows) {
    Map<String, String> digests = new TreeMap<>();
    rows.forEach(row -> digests.put(row.get(0), row.get(1)));
    return new SchemaFingerprint(digests);
  }

  /// A value that changes with each ALTER of a column. One that rewrites the values under the same
  /// type leaves every digest as it is, and is not replicated either.
  static String columnVersions(Server source) throws ImportException {
    return source.value(
        "SELECT sum(xmin::text::bigint) FROM pg_attribute WHERE attrelid IN (SELECT c.oid"
            + source.scope().relations()
            + " AND relkind = 'r')");
  }

  /// Fails if the source's schema is no longer this one.
  void verify(Server source) throws ImportException {
    Map<String, String> now = of(source).digests();
    List<String> changes = new ArrayList<>();
    now.forEach((object, digest) -> {
      if (!digest.equals(digests.get(object))) {
        changes.add(object + (digests.containsKey(object) ? " has changed" : " is new"));
      }
    });
    digests.keySet().stream()
        .filter(object -> !now.containsKey(object))
        .forEach(object -> changes.add(object + " is gone"));
    if (!changes.isEmpty()) {
      throw new ImportException(
          "the source's schema has changed since the import began: "
              + changes.stream().limit(CHANGES_NAMED).collect(Collectors.joining(", "))
              + (changes.size() > CHANGES_NAMED ? ", and more" : "")
              + ". Undo that, or start again after --abandon");
    }
  }
}
