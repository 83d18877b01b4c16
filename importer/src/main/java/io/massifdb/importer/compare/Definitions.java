package io.massifdb.importer.compare;

import java.util.List;
import java.util.Set;

/// The queries that describe a MassifDB database and its cluster's roles by names alone, so that
/// two clusters with other oids and another history of DDL can be compared.
///
/// Every catalog that MassifDB can fill with users' objects is read here, except those of
/// publications and subscriptions. The objects of an extension count as that extension.
final class Definitions {
  static final String LOGIN_LIMIT = "login limit";
  static final String PASSWORD = "password";
  static final String POPULATED = "populated";

  /// The properties that the server prints from an expression or a query.
  static final Set<String> SQL_TEXTS =
      Set.of("definition", "default", "query", "using", "with check", "partition key");

  private static final String SCHEMA =
      "n.nspname !~ '^pg_' AND n.nspname NOT IN ('information_schema', 'massif_internal')";

  /// Only version 18 lists NOT NULL as a constraint, and a column or a domain shows it at both.
  private static final String NO_PLAIN_NOT_NULL =
      "NOT (contype = 'n' AND convalidated AND conname ~ '_not_null\\d*$')";

  /// The relations `c` of the application, as the end of a query that may add conditions.
  static final String RELATIONS =
      " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE "
          + SCHEMA
          + " AND "
          + isOwn("pg_class", "c.oid");

  /// The same as a table `r`, with the name and the description of each.
  private static final String NAMED_RELATIONS =
      """
      (SELECT c.*, c.oid::regclass::text AS name,
        CASE relkind WHEN 'v' THEN 'view ' WHEN 'm' THEN 'materialized view '
          WHEN 'S' THEN 'sequence ' WHEN 'c' THEN 'type ' ELSE 'table ' END
          || c.oid::regclass::text AS object
        %s AND relkind NOT IN ('i', 'I')) r\
      """
          .formatted(RELATIONS);

  /// The query gives an object's description, that of the object of which it is a part, and the
  /// value of each property.
  record Kind(String name, List<String> properties, String query) {
    Kind(String name, String properties, String query) {
      this(name, List.of(properties.split(", ", -1)), query);
    }
  }

  /// Each kind comes after those of which its objects can be parts.
  static final List<Kind> KINDS =
      List.of(
          roles(),
          memberships(),
          database(),
          settings(),
          schemas(),
          extensions(),
          languages(),
          defaultPrivileges(),
          types(),
          relations(),
          sequences(),
          columns(),
          constraints(),
          disabledKeys(),
          indexes(),
          triggers(),
          policies(),
          statistics(),
          routines(),
          operators(),
          casts(),
          eventTriggers(),
          largeObjectGrants(),
          collations(),
          dictionaries(),
          searchConfigurations());

  private Definitions() {}

  private static String isOwn(String catalog, String oid) {
    return "%s NOT IN (SELECT objid FROM pg_depend WHERE classid = '%s'::regclass AND deptype = 'e')"
        .formatted(oid, catalog);
  }

  /// The objects `x` of a catalog that lie in the application's schemas `n`.
  private static String inSchemas(String catalog, String schemaColumn) {
    return "%s x JOIN pg_namespace n ON n.oid = x.%s AND %s AND %s"
        .formatted(catalog, schemaColumn, SCHEMA, isOwn(catalog, "x.oid"));
  }

  /// The order of a list of grants or options tells only in which order they were given.
  private static String sorted(String array) {
    return "(SELECT string_agg(item::text, ' ' ORDER BY item::text) FROM unnest(%s) item)"
        .formatted(array);
  }

  /// An object's owner and its grants, whether the usual ones are spelled out or not.
  private static String rights(String owner, String list, String kind) {
    return "pg_get_userbyid(%s), %s"
        .formatted(
            owner,
            sorted("coalesce(%s, acldefault(%s::\"char\", %s))".formatted(list, kind, owner)));
  }

  private static Kind roles() {
    return new Kind(
        "roles",
        "superuser, inherit, createrole, createdb, login, replication, bypassrls, valid until, "
            + String.join(", ", LOGIN_LIMIT, PASSWORD, "comment"),
        """
        SELECT 'role ' || quote_ident(rolname), '', rolsuper, rolinherit, rolcreaterole,
          rolcreatedb, rolcanlogin, rolreplication, rolbypassrls, rolvaliduntil, rolconnlimit,
          sha256(convert_to(rolpassword, 'UTF8')), shobj_description(oid, 'pg_authid')
        FROM pg_authid WHERE rolname !~ '^pg_'\
        """);
  }

  private static Kind memberships() {
    return new Kind(
        "memberships",
        "admin option, inherit option, set option",
        """
        SELECT format('membership of %I in %I', pg_get_userbyid(member), pg_get_userbyid(roleid)),
          'role ' || quote_ident(pg_get_userbyid(member)), bool_or(admin_option),
          pg_has_role(member, roleid, 'USAGE'), pg_has_role(member, roleid, 'SET')
        FROM pg_auth_members GROUP BY member, roleid\
        """);
  }

  /// The two databases may have different names.
  private static Kind database() {
    return new Kind(
        "database",
        "owner, grants, template, connection limit, locale, comment",
        """
        SELECT 'database', '', %s, datistemplate, datconnlimit,
          concat_ws(' ', datlocprovider, datcollate, datctype,
            to_jsonb(d) ->> 'daticulocale', to_jsonb(d) ->> 'datlocale'),
          shobj_description(oid, 'pg_database')
        FROM pg_database d WHERE datname = current_database()\
        """
            .formatted(rights("datdba", "datacl", "'d'")));
  }

  private static Kind settings() {
    return new Kind(
        "settings",
        "value",
        """
        SELECT 'setting ' || lower(split_part(item, '=', 1)) || ' of '
            || concat_ws(' in ', role, CASE WHEN setdatabase <> 0 THEN 'the database' END),
          role, substr(item, strpos(item, '=') + 1)
        FROM (SELECT *, CASE WHEN setrole <> 0
            THEN 'role ' || quote_ident(pg_get_userbyid(setrole)) END AS role
          FROM pg_db_role_setting) s, unnest(setconfig) item
        WHERE setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
          AND item !~* '^default_tenant_group='\
        """);
  }

  private static Kind schemas() {
    return new Kind(
        "schemas",
        "owner, grants, comment",
        """
        SELECT 'schema ' || quote_ident(nspname), '', %s, obj_description(oid, 'pg_namespace')
        FROM pg_namespace n WHERE %s\
        """
            .formatted(rights("nspowner", "nspacl", "'n'"), SCHEMA));
  }

  /// A dump does not keep the owner of an extension.
  private static Kind extensions() {
    return new Kind(
        "extensions",
        "schema, version, comment",
        """
        SELECT 'extension ' || quote_ident(extname), '', extnamespace::regnamespace, extversion,
          obj_description(oid, 'pg_extension')
        FROM pg_extension\
        """);
  }

  private static Kind languages() {
    return new Kind(
        "languages",
        "grants",
        "SELECT 'language ' || quote_ident(lanname), '', %s FROM pg_language WHERE lanpltrusted"
            .formatted(sorted("coalesce(lanacl, acldefault('l', lanowner))")));
  }

  private static Kind defaultPrivileges() {
    return new Kind(
        "default privileges",
        "grants",
        """
        SELECT format('default privileges of %%I on %%s', pg_get_userbyid(defaclrole),
            CASE defaclobjtype WHEN 'r' THEN 'tables' WHEN 'S' THEN 'sequences'
              WHEN 'f' THEN 'routines' WHEN 'T' THEN 'types' WHEN 'L' THEN 'large objects'
              ELSE 'schemas' END)
            || coalesce(' in ' || quote_ident(nspname), ''),
          'schema ' || quote_ident(nspname), %s
        FROM pg_default_acl LEFT JOIN pg_namespace n ON n.oid = defaclnamespace\
        """
            .formatted(sorted("defaclacl")));
  }

  /// Array types and the row types of tables follow from their elements and tables.
  private static Kind types() {
    return new Kind(
        "types",
        "kind, owner, grants, labels, base type, not null, default, collation, range, comment",
        """
        SELECT 'type ' || x.oid::regtype::text, 'schema ' || quote_ident(nspname), typtype, %s,
          (SELECT string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder) FROM pg_enum
            WHERE enumtypid = x.oid),
          format_type(nullif(typbasetype, 0), typtypmod), typnotnull, pg_get_expr(typdefaultbin, 0),
          nullif(typcollation, 0)::regcollation,
          (SELECT concat_ws(' ', rngsubtype::regtype, rngmultitypid::regtype,
              rngcollation::regcollation, rngcanonical, rngsubdiff)
            FROM pg_range WHERE rngtypid = x.oid),
          obj_description(x.oid, 'pg_type')
        FROM %s
        WHERE typtype IN ('d', 'e', 'r') OR typrelid IN (SELECT oid FROM pg_class WHERE relkind = 'c')\
        """
            .formatted(rights("typowner", "typacl", "'T'"), inSchemas("pg_type", "typnamespace")));
  }

  /// The list of columns has their order, on which `SELECT *` and `INSERT` rely. Tenant groups and
  /// local reads change no answer, and a primary that is PostgreSQL cannot have them.
  private static Kind relations() {
    return new Kind(
        "relations",
        "owner, grants, columns, persistence, options, row security, forced row security, replica"
            + " identity, partition key, parent, bound, query, "
            + POPULATED
            + ", comment",
        """
        SELECT CASE relkind WHEN 'c' THEN 'attributes of ' || name ELSE object END,
          CASE relkind WHEN 'c' THEN object ELSE 'schema ' || relnamespace::regnamespace::text END,
          %s,
          (SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_attribute
            WHERE attrelid = r.oid AND attnum > 0 AND NOT attisdropped),
          relpersistence,
          (SELECT string_agg(item, ' ' ORDER BY item) FROM unnest(reloptions) item
            WHERE item !~ '^security_(invoker|barrier)=false$|^(tenant_group|local_reads|ttl_pause)='),
          relrowsecurity, relforcerowsecurity, relreplident,
          CASE relkind WHEN 'p' THEN pg_get_partkeydef(oid) END,
          (SELECT string_agg(inhparent::regclass::text, ', ' ORDER BY inhseqno) FROM pg_inherits
            WHERE inhrelid = r.oid),
          pg_get_expr(relpartbound, oid),
          CASE WHEN relkind IN ('v', 'm') THEN pg_get_viewdef(oid) END,
          relispopulated, obj_description(oid, 'pg_class')
        FROM %s\
        """
            .formatted(
                rights("relowner", "relacl", "CASE relkind WHEN 'S' THEN 's' ELSE 'r' END"),
                NAMED_RELATIONS));
  }

  private static Kind sequences() {
    return new Kind(
        "sequences",
        "type, start, increment, minimum, maximum, cache, cycle, owned by",
        """
        SELECT object, object, seqtypid::regtype, seqstart, seqincrement, seqmin, seqmax, seqcache,
          seqcycle, refobjid::regclass::text || '.' || quote_ident(attname)
        FROM %s JOIN pg_sequence ON seqrelid = r.oid
          LEFT JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = r.oid
            AND refclassid = 'pg_class'::regclass AND deptype IN ('a', 'i')
          LEFT JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid\
        """
            .formatted(NAMED_RELATIONS));
  }

  private static Kind columns() {
    return new Kind(
        "columns",
        "type, collation, not null, default, identity, generated, grants, storage, comment",
        """
        SELECT 'column ' || name || '.' || quote_ident(attname), object,
          format_type(atttypid, atttypmod), nullif(attcollation, 0)::regcollation, attnotnull,
          pg_get_expr(adbin, adrelid), attidentity, attgenerated, %s,
          concat_ws(' ', attstorage, attcompression, coalesce(attstattarget, -1), %s),
          col_description(r.oid, attnum)
        FROM %s JOIN pg_attribute ON attrelid = r.oid AND attnum > 0 AND NOT attisdropped
          LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
        WHERE relkind <> 'S'\
        """
            .formatted(sorted("attacl"), sorted("attoptions"), NAMED_RELATIONS));
  }

  /// The copies of a foreign key for partitions have names that depend on their history.
  private static Kind constraints() {
    return new Kind(
        "constraints",
        "definition, comment",
        """
        SELECT format('constraint %%I on %%s', conname, name), object, pg_get_constraintdef(k.oid),
          obj_description(k.oid, 'pg_constraint')
        FROM %s JOIN pg_constraint k ON conrelid = r.oid
        WHERE contype <> 't' AND (contype <> 'f' OR conparentid = 0) AND %s
        UNION ALL SELECT format('constraint %%I on %%s', conname, contypid::regtype),
          'type ' || contypid::regtype::text, pg_get_constraintdef(k.oid),
          obj_description(k.oid, 'pg_constraint')
        FROM %s JOIN pg_constraint k ON contypid = x.oid WHERE %s\
        """
            .formatted(
                NAMED_RELATIONS,
                NO_PLAIN_NOT_NULL,
                inSchemas("pg_type", "typnamespace"),
                NO_PLAIN_NOT_NULL));
  }

  private static Kind disabledKeys() {
    return new Kind(
        "disabled foreign keys",
        "enabled",
        """
        SELECT 'foreign keys of ' || name, object, r.oid NOT IN
          (SELECT table_id FROM massif_internal.massif_disabled_foreign_keys)
        FROM %s WHERE relkind IN ('r', 'p')\
        """
            .formatted(NAMED_RELATIONS));
  }

  private static Kind indexes() {
    return new Kind(
        "indexes",
        "definition, valid, replica identity, clustered, parent, comment",
        """
        SELECT 'index ' || indexrelid::regclass::text, object, pg_get_indexdef(indexrelid),
          indisvalid, indisreplident, indisclustered,
          (SELECT inhparent::regclass FROM pg_inherits WHERE inhrelid = indexrelid),
          obj_description(indexrelid, 'pg_class')
        FROM %s JOIN pg_index ON indrelid = r.oid\
        """
            .formatted(NAMED_RELATIONS));
  }

  private static Kind triggers() {
    return new Kind(
        "triggers",
        "definition, enabled, comment",
        """
        SELECT format('trigger %%I on %%s', tgname, name), object, pg_get_triggerdef(t.oid),
          tgenabled, obj_description(t.oid, 'pg_trigger')
        FROM %s JOIN pg_trigger t ON tgrelid = r.oid AND NOT tgisinternal\
        """
            .formatted(NAMED_RELATIONS));
  }

  private static Kind policies() {
    return new Kind(
        "policies",
        "command, permissive, roles, using, with check, comment",
        """
        SELECT format('policy %%I on %%s', polname, name), object, polcmd, polpermissive,
          (SELECT string_agg(role, ', ' ORDER BY role) FROM (SELECT CASE id WHEN 0 THEN 'PUBLIC'
            ELSE quote_ident(pg_get_userbyid(id)) END AS role FROM unnest(polroles) id) roles),
          pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid),
          obj_description(p.oid, 'pg_policy')
        FROM %s JOIN pg_policy p ON polrelid = r.oid\
        """
            .formatted(NAMED_RELATIONS));
  }

  private static Kind statistics() {
    return new Kind(
        "extended statistics",
        "definition, target, comment",
        """
        SELECT format('statistics %%I on %%s', stxname, name), object,
          pg_get_statisticsobjdef(s.oid), coalesce(stxstattarget, -1),
          obj_description(s.oid, 'pg_statistic_ext')
        FROM %s JOIN pg_statistic_ext s ON stxrelid = r.oid\
        """
            .formatted(NAMED_RELATIONS));
  }

  private static Kind routines() {
    return new Kind(
        "routines",
        "owner, grants, definition, comment",
        """
        SELECT 'routine ' || x.oid::regprocedure::text, 'schema ' || quote_ident(nspname), %s,
          CASE prokind WHEN 'a' THEN (SELECT concat_ws(' ', pg_get_function_arguments(x.oid),
              aggkind, aggtransfn, aggfinalfn, aggcombinefn, aggfinalextra, aggtranstype::regtype,
              quote_nullable(agginitval), proparallel) FROM pg_aggregate WHERE aggfnoid = x.oid)
            ELSE pg_get_functiondef(x.oid) END,
          obj_description(x.oid, 'pg_proc')
        FROM %s\
        """
            .formatted(rights("proowner", "proacl", "'f'"), inSchemas("pg_proc", "pronamespace")));
  }

  private static Kind operators() {
    return new Kind(
        "operators",
        "owner, function, comment",
        """
        SELECT 'operator ' || x.oid::regoperator::text, 'schema ' || quote_ident(nspname),
          pg_get_userbyid(oprowner), oprcode::oid::regprocedure,
          obj_description(x.oid, 'pg_operator')
        FROM %s\
        """
            .formatted(inSchemas("pg_operator", "oprnamespace")));
  }

  /// Oids below 16384 are built in.
  private static Kind casts() {
    return new Kind(
        "casts",
        "function, context, method, comment",
        """
        SELECT format('cast from %%s to %%s', castsource::regtype, casttarget::regtype), '',
          castfunc::regprocedure, castcontext, castmethod, obj_description(oid, 'pg_cast')
        FROM pg_cast WHERE oid >= 16384 AND %s\
        """
            .formatted(isOwn("pg_cast", "oid")));
  }

  private static Kind eventTriggers() {
    return new Kind(
        "event triggers",
        "owner, event, tags, function, enabled, comment",
        """
        SELECT 'event trigger ' || quote_ident(evtname), '', pg_get_userbyid(evtowner), evtevent,
          %s, evtfoid::regprocedure, evtenabled, obj_description(oid, 'pg_event_trigger')
        FROM pg_event_trigger\
        """
            .formatted(sorted("evttags")));
  }

  /// The objects themselves are compared with the rows.
  private static Kind largeObjectGrants() {
    return new Kind(
        "grants on large objects",
        "grants",
        """
        SELECT 'privileges on large object ' || oid, '', %s
        FROM pg_largeobject_metadata WHERE lomacl::text <> acldefault('L', lomowner)::text\
        """
            .formatted(sorted("lomacl")));
  }

  private static Kind collations() {
    return new Kind(
        "collations",
        "owner, provider, deterministic, locale, comment",
        """
        SELECT format('collation %%I.%%I', nspname, collname), 'schema ' || quote_ident(nspname),
          pg_get_userbyid(collowner), collprovider, collisdeterministic,
          concat_ws(' ', collcollate, collctype,
            to_jsonb(x) ->> 'colliculocale', to_jsonb(x) ->> 'colllocale'),
          obj_description(x.oid, 'pg_collation')
        FROM %s\
        """
            .formatted(inSchemas("pg_collation", "collnamespace")));
  }

  private static Kind dictionaries() {
    return new Kind(
        "text search dictionaries",
        "owner, template, options, comment",
        """
        SELECT format('text search dictionary %%I.%%I', nspname, dictname),
          'schema ' || quote_ident(nspname), pg_get_userbyid(dictowner),
          (SELECT tmplname FROM pg_ts_template t WHERE t.oid = dicttemplate), dictinitoption,
          obj_description(x.oid, 'pg_ts_dict')
        FROM %s\
        """
            .formatted(inSchemas("pg_ts_dict", "dictnamespace")));
  }

  private static Kind searchConfigurations() {
    return new Kind(
        "text search configurations",
        "owner, mappings, comment",
        """
        SELECT format('text search configuration %%I.%%I', nspname, cfgname),
          'schema ' || quote_ident(nspname), pg_get_userbyid(cfgowner),
          (SELECT string_agg(maptokentype || ':' || mapdict::regdictionary::text, ' '
            ORDER BY maptokentype, mapseqno) FROM pg_ts_config_map WHERE mapcfg = x.oid),
          obj_description(x.oid, 'pg_ts_config')
        FROM %s\
        """
            .formatted(inSchemas("pg_ts_config", "cfgnamespace")));
  }
}
