package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.registry.PostgresSignature;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.SystemRelations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The functions that name the columns of their results, as OUT parameters do in PostgreSQL.
public final class ResultColumns {
  private static final Map<String, List<RowType.Field>> NAMED =
      Map.ofEntries(
          entry(
              "pg_get_keywords",
              "word text, catcode char, barelabel bool, catdesc text, baredesc text"),
          entry(
              "pg_get_catalog_foreign_keys",
              "fktable regclass, fkcols text[], pktable regclass, pkcols text[], is_array bool,"
                  + " is_opt bool"),
          entry("pg_timezone_names", "name text, abbrev text, utc_offset interval, is_dst bool"),
          entry("pg_options_to_table", "option_name text, option_value text"),
          entry(
              "massif_ranges_of",
              "range_id int8, start_key text, end_key text, leaseholder int8, replicas int8[],"
                  + " size_bytes int8, reads_per_second float8, writes_per_second float8,"
                  + " state text"),
          entry("massif_tenant_node", "group_id int8, node_id int8, sql_address text"),
          entry(
              "massif_row_versions",
              "committed_at timestamptz, just_before timestamptz, operation text, old_row jsonb,"
                  + " new_row jsonb"),
          entry(
              "massif_table_changes",
              "committed_at timestamptz, just_before timestamptz, operation text, inserted int8,"
                  + " updated int8, deleted int8"),
          entry("pg_ls_waldir", "name text, size int8, modification timestamptz"),
          entry("pg_ls_archive_statusdir", "name text, size int8, modification timestamptz"),
          entry(
              "pg_stat_get_progress_info",
              IntStream.rangeClosed(1, 20)
                  .mapToObj(i -> "param" + i + " int8")
                  .collect(Collectors.joining(", ", "pid int4, datid oid, relid oid, ", ""))),
          entry("pg_get_publication_tables", "relid oid, attrs int2vector, qual pg_node_tree"),
          entry(
              FunctionLibrary.overArray("pg_get_publication_tables"),
              "pubid oid, relid oid, attrs int2vector, qual pg_node_tree"),
          entry("pg_create_logical_replication_slot", "slot_name name, lsn pg_lsn"),
          entry("pg_create_physical_replication_slot", "slot_name name, lsn pg_lsn"),
          entry("pg_replication_slot_advance", "slot_name name, end_lsn pg_lsn"),
          entry("pg_logical_slot_peek_binary_changes", "lsn pg_lsn, xid xid, data bytea"),
          entry("pg_logical_slot_peek_changes", "lsn pg_lsn, xid xid, data text"),
          entry("pg_logical_slot_get_binary_changes", "lsn pg_lsn, xid xid, data bytea"),
          entry("pg_logical_slot_get_changes", "lsn pg_lsn, xid xid, data text"),
          entry("pg_partition_ancestors", "relid regclass"),
          entry(
              "pg_partition_tree", "relid regclass, parentrelid regclass, isleaf bool, level int4"),
          entry("aclexplode", "grantor oid, grantee oid, privilege_type text, is_grantable bool"),
          entry("each", "key text, value text"),
          entry("pgp_armor_headers", "key text, value text"),
          entry("ts_token_type", "tokid int4, alias text, description text"),
          entry("ts_stat", "word text, ndoc int4, nentry int4"),
          entry("ts_parse", "tokid int4, token text"),
          entry(
              "ts_debug",
              "alias text, description text, token text, dictionaries regdictionary[], dictionary"
                  + " regdictionary, lexemes text[]"),
          entry("unnest(tsvector)", "lexeme text, positions int2[], weights text[]"),
          entry("json_each", "key text, value json"),
          entry("jsonb_each", "key text, value jsonb"),
          entry("json_each_text", "key text, value text"),
          entry("jsonb_each_text", "key text, value text"),
          entry("json_array_elements", "value json"),
          entry("jsonb_array_elements", "value jsonb"),
          entry("json_array_elements_text", "value text"),
          entry("jsonb_array_elements_text", "value text"));

  private ResultColumns() {}

  private static Map.Entry<String, List<RowType.Field>> entry(String function, String columns) {
    List<RowType.Field> fields = new ArrayList<>();
    for (String column : columns.split(", ", -1)) {
      int blank = column.indexOf(' ');
      SqlType type = requireNonNull(SqlType.fromName(column.substring(blank + 1)));
      fields.add(new RowType.Field(column.substring(0, blank), type));
    }
    return Map.entry(function, List.copyOf(fields));
  }

  /// The function's result, with the fields of a record where they are known.
  static SqlType type(ResolvedFunction function, SystemRelations system) {
    String name = function.function().name();
    if (name.equals("_pg_expandarray")) {
      SqlType element = function.arguments().getFirst().elementType();
      return SqlType.row(
          RowType.of(
              List.of(new RowType.Field("x", element), new RowType.Field("n", SqlType.INT4))));
    }
    if (name.equals("pg_stat_statements")) {
      // The extension's own version decides its columns, not that of the server.
      return SqlType.row(
          system
              .relation(SystemSchemas.PG_CATALOG, name, PostgresVersion.DEFAULT)
              .orElseThrow()
              .rowType());
    }
    List<RowType.Field> fields =
        name.equals("unnest") ? NAMED.get(function.function().signature()) : columns(name);
    return fields == null || fields.size() == 1
        ? function.result()
        : SqlType.row(RowType.of(fields));
  }

  /// The name of a function's one column; null when an alias or the function gives it.
  public static @Nullable String single(String function) {
    List<RowType.Field> fields = function.equals("unnest") ? null : columns(function);
    return fields == null ? null : fields.getFirst().name();
  }

  /// The OUT parameters that PostgreSQL lists, unless MassifDB has its own; null if there are none.
  private static @Nullable List<RowType.Field> columns(String function) {
    List<PostgresSignature> listed = PostgresListing.functions(function);
    if (NAMED.containsKey(function) || listed.isEmpty() || listed.getFirst().outputs().isEmpty()) {
      return NAMED.get(function);
    }
    return Each.map(
        listed.getFirst().outputs(),
        it -> new RowType.Field(it.name(), requireNonNull(SqlType.fromOid((int) it.type(), -1))));
  }
}
