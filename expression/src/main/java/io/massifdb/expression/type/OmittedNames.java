package io.massifdb.expression.type;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The system relations and built-in types of PostgreSQL that MassifDB leaves out. A client that
/// names one learns that it is not supported, and does not search for a misspelling.
public final class OmittedNames {
  private static final Map<String, Set<String>> RELATIONS =
      Map.of(
          "pg_catalog",
          Set.of(
              "pg_backend_memory_contexts",
              "pg_config",
              "pg_file_settings",
              "pg_hba_file_rules",
              "pg_ident_file_mappings",
              "pg_shmem_allocations",
              "pg_shmem_allocations_numa",
              "pg_statistic"),
          "information_schema",
          Set.of("sql_features", "sql_implementation_info", "sql_parts", "sql_sizing"));

  private static final Map<String, Set<String>> TYPES =
      Map.of(
          "pg_catalog",
          Set.of(
              "anycompatiblenonarray",
              "cid",
              "fdw_handler",
              "gtsvector",
              "index_am_handler",
              "language_handler",
              "pg_brin_bloom_summary",
              "pg_brin_minmax_multi_summary",
              "pg_dependencies",
              "pg_mcv_list",
              "pg_ndistinct",
              "table_am_handler",
              "tsm_handler"),
          "information_schema",
          Set.of("cardinal_number", "character_data", "sql_identifier", "time_stamp", "yes_or_no"));

  /// An extension may be installed in any schema.
  private static final Set<String> TYPES_OF_EXTENSIONS = Set.of("sparsevec");

  private OmittedNames() {}

  /// The error for the name of a relation that was not found.
  public static SqlException noRelation(List<String> name, String written) {
    return error(isIn(RELATIONS, name), SqlState.UNDEFINED_TABLE, "relation", written);
  }

  /// The error for the name of a type that was not found.
  public static SqlException noType(List<String> name, String written) {
    return error(isType(name), SqlState.UNDEFINED_OBJECT, "type", written);
  }

  /// Whether the name is that of an omitted type, of an omitted relation's rows, or of an array of
  /// either.
  public static boolean isType(List<String> name) {
    List<String> element = new ArrayList<>(name);
    element.add(element.removeLast().replaceFirst("^_", ""));
    return isIn(TYPES, element)
        || isIn(RELATIONS, element)
        || TYPES_OF_EXTENSIONS.contains(element.getLast());
  }

  private static boolean isIn(Map<String, Set<String>> omitted, List<String> name) {
    String schema = name.size() == 1 ? "pg_catalog" : name.get(name.size() - 2);
    return omitted.getOrDefault(schema, Set.of()).contains(name.getLast());
  }

  private static SqlException error(boolean omitted, SqlState unknown, String kind, String name) {
    String subject = kind + " \"" + name + "\" ";
    return omitted
        ? new SqlException(SqlState.FEATURE_NOT_SUPPORTED, subject + "is not supported")
        : new SqlException(unknown, subject + "does not exist");
  }
}
