package io.massifdb.importer;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/// Brings over what logical replication does not carry.
final class Unreplicated {
  private static final int CHUNK_BYTES = 1 << 20;

  /// The statements that grant the privileges of the large object `m`, each as its grantor.
  private static final String GRANTS =
      """
      SELECT coalesce(string_agg(CASE grantor WHEN lomowner THEN sql ELSE format(
          'SET SESSION AUTHORIZATION %s; %s; RESET SESSION AUTHORIZATION', grantor::regrole, sql) END,
        '; ' ORDER BY grantor <> lomowner, ordinality), '')
      FROM aclexplode(coalesce(lomacl, acldefault('L', lomowner))) WITH ORDINALITY,
        format('GRANT %s ON LARGE OBJECT %s TO %s%s', privilege_type, m.oid,
          CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END,
          CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) sql\
      """;

  /// Lists the roles to which default privileges would give the objects that the import creates. A
  /// comma comes before each name.
  private static final String DEFAULT_GRANTEES =
      """
      SELECT coalesce(string_agg(
        ', ' || CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, ''), '')
      FROM pg_default_acl, aclexplode(defaclacl)
      WHERE defaclobjtype = 'L' AND pg_get_userbyid(defaclrole) = current_user\
      """;

  private final Server source;
  private final Server target;

  Unreplicated(Servers servers) {
    this.source = servers.source();
    this.target = servers.target();
  }

  /// Refreshes those that have rows at the source, each after the ones that it reads.
  void refreshMaterializedViews(Output out) throws ImportException {
    List<String> views =
        source.column(
            """
            WITH RECURSIVE reads (view, relation) AS (
              SELECT c.oid, c.oid %s AND relkind = 'm' AND relispopulated
              UNION SELECT view, refobjid FROM reads JOIN pg_rewrite r ON ev_class = relation
                JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid
                  AND refclassid = 'pg_class'::regclass)
            SELECT view::regclass FROM reads GROUP BY view ORDER BY count(*), view\
            """
                .formatted(source.scope().relations()));
    for (String view : views) {
      out.line("Refreshing " + view);
      try {
        // The routines of a view may rely on the database's settings.
        target.run(
            "BEGIN; SET LOCAL search_path TO DEFAULT; SET LOCAL row_security = on; "
                + timeZoneOfDatabase()
                + "REFRESH MATERIALIZED VIEW "
                + view
                + "; COMMIT");
      } catch (ImportException e) {
        throw e.during("refreshing " + view);
      }
    }
  }

  /// The driver has replaced the session's default by this machine's zone.
  private String timeZoneOfDatabase() throws ImportException {
    String zone =
        target.value(
            """
            SELECT substr(setting, 10) FROM pg_db_role_setting s
              JOIN pg_database d ON d.oid = s.setdatabase, unnest(s.setconfig) setting
            WHERE d.datname = current_database() AND s.setrole = 0 AND setting ILIKE 'timezone=%'\
            """);
    return zone.isEmpty() ? "" : "SET LOCAL timezone = " + Sql.literal(zone) + "; ";
  }

  /// Returns the number of sequences.
  int setSequences() throws ImportException {
    List<String> sequences =
        source.column("SELECT c.oid::regclass" + source.scope().relations() + " AND relkind = 'S'");
    for (List<String> batch : Sql.batches(sequences)) {
      List<List<String>> positions =
          source.rows(
              batch.stream()
                  .map(it -> "SELECT " + Sql.literal(it) + ", last_value, is_called FROM " + it)
                  .collect(Collectors.joining(" UNION ALL ")));
      target.run(
          positions.stream()
              .map(row ->
                  "setval(%s, '%s', %s)"
                      .formatted(Sql.literal(row.get(0)), row.get(1), row.get(2).equals("t")))
              .collect(Collectors.joining(", ", "SELECT ", "")));
    }
    return sequences.size();
  }

  /// Copies and compares them in the target's open transaction, and returns their number.
  int copyUnloggedTables() throws ImportException {
    List<Table> tables = Table.unlogged(source);
    // As in a subscription, neither triggers nor foreign keys act.
    target.run("SET LOCAL session_replication_role = replica");
    for (Table table : tables) {
      String copy =
          "COPY "
              + table.name()
              + (table.storedColumns().isEmpty() ? "" : " (" + table.storedColumns() + ")");
      try {
        target.run("DELETE FROM ONLY " + table.name());
        target.copyIn(copy + " FROM STDIN", data -> source.copyOut(copy + " TO STDOUT", data));
      } catch (ImportException e) {
        throw e.during("copying " + table.name());
      }
      Checksum expected = Checksum.of(source, table, new LongAdder());
      Checksum found = Checksum.of(target, table, new LongAdder());
      if (!expected.equals(found)) {
        throw new ImportException("the checksums differ: " + expected.difference(table, found));
      }
    }
    target.run("SET LOCAL session_replication_role = origin");
    return tables.size();
  }

  /// Copies and compares them in the target's open transaction, and returns their number.
  long copyLargeObjects() throws ImportException {
    long count = 0;
    String byDefault = target.value(DEFAULT_GRANTEES);
    for (List<List<String>> batch = largeObjectsAfter("0");
        !batch.isEmpty();
        batch = largeObjectsAfter(batch.getLast().getFirst())) {
      for (List<String> object : batch) {
        try {
          copyLargeObject(object.get(0), object.get(1));
          if (object.get(2).equals("t") || !byDefault.isEmpty()) {
            target.run(
                "REVOKE ALL ON LARGE OBJECT %s FROM %s%s; %s"
                    .formatted(object.get(0), Sql.name(object.get(1)), byDefault, object.get(3)));
          }
        } catch (ImportException e) {
          throw e.during("copying large object " + object.get(0));
        }
        count++;
      }
    }
    return count;
  }

  private List<List<String>> largeObjectsAfter(String oid) throws ImportException {
    return source.rows(
        "SELECT oid, pg_get_userbyid(lomowner), lomacl IS NOT NULL, (%s) FROM pg_largeobject_metadata m WHERE oid > '%s' ORDER BY oid LIMIT 1000"
            .formatted(GRANTS, oid));
  }

  private void copyLargeObject(String oid, String owner) throws ImportException {
    target.run("SELECT lo_create('" + oid + "')");
    String hex;
    long offset = 0;
    do {
      String read =
          "SELECT encode(lo_get('%s', %s, %s), 'hex')".formatted(oid, offset, CHUNK_BYTES);
      hex = source.value(read);
      String write = "SELECT lo_put('%s', %s, '\\x%s'); ".formatted(oid, offset, hex);
      if (!hex.isEmpty() && !target.value(write + read).equals(hex)) {
        throw new ImportException("the target reads back other bytes");
      }
      offset += CHUNK_BYTES;
    } while (hex.length() == 2 * CHUNK_BYTES);
    target.run("ALTER LARGE OBJECT " + oid + " OWNER TO " + Sql.name(owner));
  }
}
