package io.massifdb.expression.function.system;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Functions about the catalogue. Their code is behind the port [CatalogFunctionPort];
/// `format_type` and the look-ups of `to_reg*` are done here.
public final class CatalogFunctionSignatures {
  private static final List<String> SIGNATURES =
      List.of(
          "pg_table_is_visible(oid) bool",
          "pg_type_is_visible(oid) bool",
          "pg_function_is_visible(oid) bool",
          "pg_operator_is_visible(oid) bool",
          "pg_opclass_is_visible(oid) bool",
          "pg_collation_is_visible(oid) bool",
          "pg_opfamily_is_visible(oid) bool",
          "pg_conversion_is_visible(oid) bool",
          "pg_statistics_obj_is_visible(oid) bool",
          "pg_ts_config_is_visible(oid) bool",
          "pg_ts_dict_is_visible(oid) bool",
          "pg_ts_parser_is_visible(oid) bool",
          "pg_ts_template_is_visible(oid) bool",
          "pg_get_expr(pg_node_tree,oid) text",
          "pg_get_expr(pg_node_tree,oid,bool) text",
          "pg_get_expr(text,oid) text",
          "pg_get_expr(text,oid,bool) text",
          "pg_get_indexdef(oid) text",
          "pg_get_indexdef(oid,int4,bool) text",
          "pg_get_constraintdef(oid) text",
          "pg_get_constraintdef(oid,bool) text",
          "pg_get_viewdef(oid) text",
          "pg_get_viewdef(oid,bool) text",
          "pg_get_viewdef(text) text",
          "pg_get_viewdef(text,bool) text",
          "pg_get_viewdef(oid,int4) text",
          "pg_get_ruledef(oid) text",
          "pg_get_ruledef(oid,bool) text",
          "pg_get_triggerdef(oid) text",
          "pg_get_triggerdef(oid,bool) text",
          "pg_get_userbyid(oid) name",
          "pg_get_functiondef(oid) text",
          "pg_get_function_arguments(oid) text",
          "pg_get_function_result(oid) text",
          "pg_get_function_identity_arguments(oid) text",
          "pg_get_function_sqlbody(oid) text",
          "pg_get_serial_sequence(text,text) text",
          "pg_get_statisticsobjdef_columns(oid) text",
          "pg_get_partkeydef(oid) text",
          "pg_partition_root(regclass) regclass",
          "pg_get_partition_constraintdef(oid) text",
          "obj_description(oid) text",
          "obj_description(oid,name) text",
          "col_description(oid,int4) text",
          "shobj_description(oid,name) text",
          "pg_relation_size(regclass) int8",
          "pg_relation_size(regclass,text) int8",
          "pg_total_relation_size(regclass) int8",
          "pg_table_size(regclass) int8",
          "pg_indexes_size(regclass) int8",
          "pg_database_size(name) int8",
          "pg_database_size(oid) int8",
          "pg_tablespace_size(oid) int8",
          "pg_relation_filenode(regclass) oid",
          "pg_relation_is_publishable(regclass) bool",
          "pg_encoding_to_char(int4) name",
          "pg_char_to_encoding(name) int4",
          "getdatabaseencoding() name",
          "pg_is_in_recovery() bool",
          "pg_postmaster_start_time() timestamptz",
          "pg_conf_load_time() timestamptz",
          "pg_my_temp_schema() oid",
          "pg_is_other_temp_schema(oid) bool",
          "pg_stat_get_numscans(oid) int8",
          "pg_stat_get_live_tuples(oid) int8",
          "pg_stat_get_dead_tuples(oid) int8",
          "pg_stat_get_tuples_returned(oid) int8",
          "pg_stat_get_tuples_fetched(oid) int8",
          "pg_stat_get_tuples_inserted(oid) int8",
          "pg_stat_get_tuples_updated(oid) int8",
          "pg_stat_get_tuples_deleted(oid) int8",
          "pg_stat_get_mod_since_analyze(oid) int8",
          "pg_stat_get_db_xact_commit(oid) int8",
          "pg_stat_get_db_xact_rollback(oid) int8",
          "pg_stat_get_db_deadlocks(oid) int8",
          "pg_stat_get_db_numbackends(oid) int4",
          "pg_stat_reset() void",
          "pg_stat_reset_single_table_counters(oid) void",
          "pg_stat_statements_reset() void",
          "pg_stat_statements_reset(oid) void",
          "pg_stat_statements_reset(oid,oid) void",
          "pg_stat_statements_reset(oid,oid,int8) void",
          "pg_stat_clear_snapshot() void",
          "pg_stat_force_next_flush() void",
          "pg_tablespace_location(oid) text",
          "pg_index_column_has_property(regclass,int4,text) bool",
          "pg_indexam_has_property(oid,text) bool",
          "pg_index_has_property(regclass,text) bool",
          "has_table_privilege(oid,text) bool",
          "has_table_privilege(text,text) bool",
          "has_table_privilege(name,oid,text) bool",
          "has_table_privilege(name,text,text) bool",
          "has_table_privilege(oid,oid,text) bool",
          "has_table_privilege(oid,text,text) bool",
          "has_any_column_privilege(oid,text,text) bool",
          "has_any_column_privilege(oid,oid,text) bool",
          "has_schema_privilege(oid,text,text) bool",
          "has_schema_privilege(oid,oid,text) bool",
          "has_database_privilege(oid,text,text) bool",
          "has_database_privilege(oid,oid,text) bool",
          "has_sequence_privilege(oid,text,text) bool",
          "has_sequence_privilege(oid,oid,text) bool",
          "has_any_column_privilege(name,text,text) bool",
          "has_any_column_privilege(name,oid,text) bool",
          "has_any_column_privilege(oid,text) bool",
          "has_any_column_privilege(text,text) bool",
          "has_column_privilege(name,text,text,text) bool",
          "has_column_privilege(name,oid,text,text) bool",
          "has_column_privilege(name,oid,int2,text) bool",
          "has_column_privilege(text,int2,text) bool",
          "has_column_privilege(oid,int2,text) bool",
          "has_column_privilege(oid,text,text) bool",
          "has_column_privilege(text,text,text) bool",
          "has_schema_privilege(oid,text) bool",
          "has_schema_privilege(text,text) bool",
          "has_schema_privilege(name,oid,text) bool",
          "has_schema_privilege(name,text,text) bool",
          "has_database_privilege(oid,text) bool",
          "has_database_privilege(text,text) bool",
          "has_database_privilege(name,text,text) bool",
          "has_database_privilege(name,oid,text) bool",
          "has_sequence_privilege(name,text,text) bool",
          "has_sequence_privilege(name,oid,text) bool",
          "has_sequence_privilege(oid,text) bool",
          "has_sequence_privilege(text,text) bool",
          "has_function_privilege(regprocedure,text) bool",
          "has_function_privilege(text,text) bool",
          "has_function_privilege(name,text,text) bool",
          "has_function_privilege(name,oid,text) bool",
          "has_function_privilege(oid,text,text) bool",
          "has_function_privilege(oid,oid,text) bool",
          "has_type_privilege(regtype,text) bool",
          "has_type_privilege(text,text) bool",
          "has_type_privilege(name,text,text) bool",
          "has_type_privilege(name,oid,text) bool",
          "has_type_privilege(oid,text,text) bool",
          "has_type_privilege(oid,oid,text) bool",
          "pg_has_role(oid,text) bool",
          "pg_has_role(name,text) bool",
          "pg_has_role(name,oid,text) bool",
          "pg_has_role(name,name,text) bool",
          "pg_sequence_last_value(regclass) int8",
          "row_security_active(oid) bool",
          "row_security_active(text) bool",
          "pg_get_replica_identity_index(regclass) regclass",
          "acldefault(char,oid) aclitem[]");

  /// Sets of rows of several columns.
  private static final List<String> SETS =
      List.of(
          "massif_ranges_of(regclass) record",
          "pg_get_keywords() record",
          "pg_partition_tree(regclass) record",
          "pg_get_publication_tables(text) record",
          "pg_stat_statements(bool) record",
          "pg_options_to_table(text[]) record",
          "aclexplode(aclitem[]) record");

  private static final List<String> FOR_TOOLS =
      List.of(
          "pg_get_statisticsobjdef(oid) text",
          "pg_relation_is_updatable(regclass,bool) int4",
          "pg_column_is_updatable(regclass,int2,bool) bool",
          "_pg_index_position(oid,int2) int4");

  private static final Set<SqlState> NO_OBJECT =
      Set.of(
          SqlState.INVALID_NAME,
          SqlState.AMBIGUOUS_FUNCTION,
          SqlState.INVALID_TEXT_REPRESENTATION,
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE);

  private CatalogFunctionSignatures() {}

  public static void register(FunctionRegistry registry) {
    for (String signature : SIGNATURES) {
      String name = signature.substring(0, signature.indexOf('('));
      boolean acts = name.endsWith("_backend") || signature.endsWith(" void");
      registry
          .strict(
              signature, (a, site) -> site.context().catalog().call(name, Arrays.asList(a.clone())))
          .with(acts ? Flag.VOLATILE : Flag.STABLE, Flag.GATEWAY_ONLY);
    }
    SETS.forEach(signature -> registerSet(registry, signature));
    for (String signature : FOR_TOOLS) {
      String name = signature.substring(0, signature.indexOf('('));
      registry
          .strict(
              signature, (a, site) -> site.context().catalog().call(name, Arrays.asList(a.clone())))
          .with(Flag.STABLE, Flag.GATEWAY_ONLY)
          .added();
    }
    registry
        .rows(
            "pg_get_catalog_foreign_keys() record",
            (_, site) ->
                site.context().catalog().rows("pg_get_catalog_foreign_keys", List.of()).iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .added();
    // The first form takes the string types, and literals and parameters without a type.
    registerTenantNode(registry, "text");
    registerTenantNode(registry, "anyelement");
    registry
        .rows(
            "pg_partition_ancestors(regclass) regclass",
            (a, site) ->
                site.context().catalog().rows("pg_partition_ancestors", List.of(a)).stream()
                    .map(it -> it.values().getFirst())
                    .iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "oidvectortypes(oidvector) text",
            (a, site) ->
                Arguments.array(a, 0).values().stream()
                    .map(oid ->
                        formatType(((Number) requireNonNull(oid)).longValue(), -1, site.context()))
                    .collect(Collectors.joining(", ")))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .lax(
            "format_type(oid,int4) text",
            (a, site) ->
                a[0] == null
                    ? null
                    : a[1] == null
                        ? bareTypeName(Arguments.integer(a, 0), site.context())
                        : formatType(
                            Arguments.integer(a, 0), Arguments.small(a, 1), site.context()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    for (TypeKind kind : TypeKind.values()) {
      if (kind.isRegistered() && kind != TypeKind.REGTYPE && !kind.yieldsToUserTypes()) {
        lookUp(registry, kind);
      }
    }
    registry
        .strict(
            "to_regtype(text) regtype",
            (a, site) -> {
              SqlType type =
                  SqlType.fromSettledName(Arguments.text(a, 0), site.context()::hidesType);
              return type == null
                  ? find(TypeKind.REGTYPE, Arguments.text(a, 0), site.context())
                  : (Object) (long) type.oid();
            })
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  /// The key goes through its text, since only the catalog knows the type of the partition key.
  private static void registerTenantNode(FunctionRegistry registry, String keyType) {
    registry
        .laxRows(
            "massif_tenant_node(text," + keyType + ") record",
            (a, site) -> {
              Object key = a[1];
              String text =
                  key == null
                      ? null
                      : TextFormat.format(key, site.arguments().get(1), site.context());
              return site.context()
                  .catalog()
                  .rows("massif_tenant_node", Arrays.<@Nullable Object>asList(a[0], text))
                  .iterator();
            })
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .added();
  }

  private static void registerSet(FunctionRegistry registry, String signature) {
    String name = signature.substring(0, signature.indexOf('('));
    registry
        .rows(
            signature,
            (a, site) -> site.context().catalog().rows(name, Arrays.asList(a.clone())).iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static void lookUp(FunctionRegistry registry, TypeKind kind) {
    registry
        .strict(
            "to_" + kind.catalogName() + "(text) " + kind.catalogName(),
            (a, site) -> find(kind, Arguments.text(a, 0), site.context()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  /// `to_regclass` and the like take a number for an oid, and give NULL for a name that is
  /// malformed or ambiguous.
  private static @Nullable Object find(TypeKind kind, String name, EvaluationContext context) {
    try {
      return !name.isEmpty() && name.chars().allMatch(it -> it >= '0' && it <= '9')
          ? TextParser.parse(name, SqlType.OID, context)
          : context.catalog().lookUp(kind, name);
    } catch (SqlException e) {
      if (NO_OBJECT.contains(e.state())) {
        return null;
      }
      throw e;
    }
  }

  /// In a declaration `character` and `bit` mean a length of 1. So these names are only for a
  /// caller that gives no modifier, and not for a column without a length.
  private static String bareTypeName(long oid, EvaluationContext context) {
    for (TypeKind kind : List.of(TypeKind.CHAR, TypeKind.BIT)) {
      if (oid == kind.oid() || oid == kind.arrayOid()) {
        return kind.sqlName() + (oid == kind.oid() ? "" : "[]");
      }
    }
    return formatType(oid, -1, context);
  }

  private static String formatType(long oid, int typmod, EvaluationContext context) {
    if (oid == 0) {
      return "-";
    }
    SqlType type = SqlType.fromOid((int) oid, typmod);
    if (type != null && Extension.of(type) != null) {
      // The catalog knows whether the name needs its schema, but not the modifier.
      String name = context.catalog().display(TypeKind.REGTYPE, oid);
      return name == null || !name.endsWith(type.displayName())
          ? Objects.requireNonNullElse(name, type.sqlName())
          : name.substring(0, name.length() - type.displayName().length()) + type.sqlName();
    }
    if (type == null) {
      String name = context.catalog().display(TypeKind.REGTYPE, oid);
      return name == null ? "???" : name;
    }
    return TypeSpelling.reachable(type.sqlName(), context::hidesType);
  }
}
