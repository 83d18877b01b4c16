package io.massifdb.importer;

import java.util.List;

/// What the source's catalog tells about an import. Each query returns its findings as sentences.
final class SourceChecks {
  /// The collations that the target has with ICU's rules in place of the C library's. PostgreSQL 14
  /// has no column for a database's provider.
  private static final String OTHER_ORDERS =
      """
      WITH other_orders (id, locale) AS (
        SELECT 100::oid, datcollate::text FROM pg_database x, to_jsonb(x) d
        WHERE datname = current_database() AND coalesce(d ->> 'datlocprovider', 'c') = 'c'
          AND datcollate !~* %1$s
        UNION ALL SELECT oid, collcollate FROM pg_collation
        WHERE collprovider = 'c' AND collcollate !~* %1$s)
      """
          .formatted(DatabaseLocales.OF_CODE_POINTS);

  private SourceChecks() {}

  private static List<String> blockers(Scope scope) {
    String tables = scope.relations() + " AND relkind = 'r'";
    return List.of(
        "SELECT 'the source is a standby; import from its primary' WHERE pg_is_in_recovery()",
        """
        SELECT format('wal_level is %s; run ALTER SYSTEM SET wal_level = logical and restart the source', setting)
        FROM pg_settings WHERE name = 'wal_level' AND setting <> 'logical'\
        """,
        """
        SELECT 'output_plugin_libraries does not allow pgoutput, through which the import reads the changes; add it'
        FROM pg_settings WHERE name = 'output_plugin_libraries' AND setting !~ '\\mpgoutput\\M'\
        """,
        """
        SELECT format('the import needs 2 free replication slots, and the source has %s; raise max_replication_slots', free)
        FROM (SELECT current_setting('max_replication_slots')::int - count(*) AS free
          FROM pg_replication_slots) s WHERE free < 2\
        """,
        """
        SELECT format('the import needs 2 free WAL senders, and the source has %s; raise max_wal_senders', free)
        FROM (SELECT current_setting('max_wal_senders')::int - count(*) AS free
          FROM pg_stat_replication) s WHERE free < 2\
        """,
        """
        SELECT format('role %I lacks %s', current_user, what)
        FROM pg_database d JOIN pg_roles r ON r.rolname = current_user, LATERAL (VALUES
          ('REPLICATION', r.rolreplication OR EXISTS (SELECT FROM pg_roles
            WHERE rolname = 'rds_replication' AND pg_has_role(oid, 'USAGE'))),
          ('CREATE on the database, for the publication', has_database_privilege(d.oid, 'CREATE')),
          ('the ownership of the database, to close it at the cut-over', pg_has_role(datdba, 'USAGE')),
          ('pg_signal_backend, to end the sessions at the cut-over',
            pg_has_role('pg_signal_backend', 'USAGE'))) need (what, met)
        WHERE datname = current_database() AND NOT met AND NOT r.rolsuper\
        """,
        "SELECT format('role %I does not own table %s, so it cannot publish it', current_user,"
            + " c.oid::regclass)"
            + tables
            + " AND relpersistence = 'p'"
            + " AND NOT pg_has_role(relowner, 'USAGE')",
        "SELECT format('role %I may not read %s', current_user, c.oid::regclass)"
            + scope.relations()
            + " AND relkind IN ('r', 'S') AND NOT (has_table_privilege(c.oid, 'SELECT') AND"
            + " has_schema_privilege(n.oid, 'USAGE'))",
        """
        SELECT format('role %I does not own %s of the large objects', current_user, count(*))
        FROM pg_largeobject_metadata WHERE NOT pg_has_role(lomowner, 'USAGE') HAVING count(*) > 0\
        """,
        "SELECT format('row security hides rows of table %s from role %I; import as a role with"
            + " BYPASSRLS', c.oid::regclass, current_user)"
            + tables
            + " AND row_security_active(c.oid)",
        OTHER_ORDERS
            + """
            SELECT format('table %s is partitioned by ranges of text in the locale %s, so its rows would belong to other partitions at the target', partrelid::regclass, locale)
            FROM pg_partitioned_table JOIN other_orders ON id = ANY (partcollation)
            WHERE partstrat = 'r' AND
            """
            + scope.keeps("partrelid"),
        """
        SELECT format('the source has a schema %I, whose name the target needs for itself', nspname)
        FROM pg_namespace n WHERE nspname IN ('massif_import', 'massif_internal') AND
        """
            + scope.schemas());
  }

  private static List<String> warnings(Scope scope) {
    String tables = scope.relations() + " AND relkind = 'r'";
    return List.of(
        OTHER_ORDERS
            + """
            SELECT format('the database sorts text by the C library''s locale %s, and the target by ICU''s, which places spaces and punctuation differently', locale)
            FROM other_orders WHERE id = 100\
            """,
        OTHER_ORDERS
            + "SELECT format('column %s.%I sorts by the C library''s locale %s, and at the target"
            + " by ICU''s, which places spaces and punctuation differently', attrelid::regclass,"
            + " attname, locale) FROM pg_attribute JOIN other_orders ON id = attcollation WHERE"
            + " id <> 100 AND NOT attisdropped AND attrelid IN (SELECT c.oid"
            + tables
            + ")",
        """
        SELECT format('under the database''s LC_CTYPE %s only ASCII has letters; at the target citext and text search know all letters', locale)
        FROM (SELECT CASE d ->> 'datlocprovider' WHEN 'b' THEN d ->> 'datlocale' WHEN 'i' THEN '' ELSE datctype END AS locale
          FROM pg_database x, to_jsonb(x) d WHERE datname = current_database()) own
        WHERE locale IN ('C', 'POSIX')\
        """,
        """
        SELECT format('the database is encoded in %s, and the target in UTF8%s', setting,
          CASE setting WHEN 'SQL_ASCII' THEN '; a value that is not valid UTF-8 stops the import'
          ELSE '; clients that expect the old encoding must set client_encoding' END)
        FROM pg_settings WHERE name = 'server_encoding' AND setting <> 'UTF8'\
        """,
        "SELECT format('unlogged table %s (%s) is copied during the cut-over, while writes"
            + " pause', c.oid::regclass, pg_size_pretty(pg_table_size(c.oid)))"
            + tables
            + " AND relpersistence = 'u'",
        """
        SELECT format('the large objects (%s, in %s) are copied during the cut-over, while writes pause', count(*), pg_size_pretty(pg_table_size('pg_largeobject')))
        FROM pg_largeobject_metadata HAVING count(*) > 0\
        """,
        "SELECT format('materialized view %s is refreshed just before the cut-over, not copied',"
            + " c.oid::regclass)"
            + scope.relations()
            + " AND relkind = 'm' AND relispopulated",
        """
        SELECT format('publication %I is left out; its subscribers get no more changes after the cut-over', pubname)
        FROM pg_publication\
        """,
        """
        SELECT format('subscription %I is left out, and the cut-over stops it', subname)
        FROM pg_subscription s JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()\
        """,
        """
        SELECT format('prepared transaction %L holds up the import until it is committed or rolled back', gid)
        FROM pg_prepared_xacts WHERE database = current_database()\
        """,
        """
        SELECT format('max_slot_wal_keep_size is %s; the import fails if the source writes more WAL than that during the copy', current_setting(name))
        FROM pg_settings WHERE name = 'max_slot_wal_keep_size' AND setting <> '-1'\
        """,
        """
        SELECT format('idle_replication_slot_timeout is %s; this command keeps its slot in use, but the import fails if it is interrupted for longer before all rows are copied', current_setting(name))
        FROM pg_settings WHERE name = 'idle_replication_slot_timeout' AND setting <> '0'\
        """,
        """
        SELECT format('role %I may not read pg_authid, so the roles arrive without passwords', current_user)
        WHERE NOT has_table_privilege('pg_authid', 'SELECT')\
        """,
        """
        SELECT format('role %I is no superuser, so the cut-over fails while a superuser is connected to the database', current_user)
        WHERE current_setting('is_superuser') = 'off'\
        """);
  }

  static void run(Server source, Report report) throws ImportException {
    for (String query : blockers(source.scope())) {
      source.column(query).stream().sorted().forEach(report::block);
    }
    for (String query : warnings(source.scope())) {
      source.column(query).stream().sorted().forEach(report::warn);
    }
    source.scope().check(source, report);
    ReplicaIdentities.check(source, report);
    UnknownCatalog.check(source, report);
    HostRules.check(source, report);
    checkMoney(source, report);
  }

  /// `money` holds a number of the smallest units, whose worth depends on `lc_monetary`.
  private static void checkMoney(Server source, Report report) throws ImportException {
    if (!source.holds(
        """
        EXISTS (SELECT FROM pg_attribute WHERE atttypid IN ('money'::regtype, 'money[]'::regtype) AND %s)
          OR EXISTS (SELECT FROM pg_type WHERE typbasetype IN ('money'::regtype, 'money[]'::regtype))\
        """
            .formatted(source.scope().keeps("attrelid")))) {
      return;
    }
    try (Server session = source.unchanged()) {
      List<String> row =
          session.rows("SELECT scale(1::money::numeric), 1234::money::text").getFirst();
      if (!row.get(0).equals("2")) {
        report.block(
            "money has %s decimals at the source and 2 at the target, which would change the amounts; change its columns to numeric"
                .formatted(row.get(0)));
      } else if (!row.get(1).equals("$1,234.00")) {
        report.warn(
            "the source writes money as %s, and the target as $1,234.00".formatted(row.get(1)));
      }
    }
  }
}
