package io.massifdb.sqlfrontend.validate;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.RowType.Field;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.parser.ColumnNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The columns of functions in FROM. Most have one, of the function's own name, which an alias of
/// the table renames; those that name their columns themselves are listed here.
final class FunctionColumns {
  private static final Map<String, List<Field>> NAMED =
      Map.ofEntries(
          entry(
              "pg_get_keywords",
              "word text, catcode char, barelabel bool, catdesc text, baredesc text"),
          entry("pg_timezone_names", "name text, abbrev text, utc_offset interval, is_dst bool"),
          entry("_pg_expandarray", "x int2, n int4"),
          entry("pg_options_to_table", "option_name text, option_value text"),
          entry("pg_partition_ancestors", "relid regclass"),
          entry("aclexplode", "grantor oid, grantee oid, privilege_type text, is_grantable bool"),
          entry("json_each", "key text, value json"),
          entry("jsonb_each", "key text, value jsonb"),
          entry("json_each_text", "key text, value text"),
          entry("jsonb_each_text", "key text, value text"),
          entry("json_array_elements", "value json"),
          entry("jsonb_array_elements", "value jsonb"),
          entry("json_array_elements_text", "value text"),
          entry("jsonb_array_elements_text", "value text"));

  private FunctionColumns() {}

  private static Map.Entry<String, List<Field>> entry(String function, String columns) {
    List<Field> fields = new ArrayList<>();
    for (String column : columns.split(", ", -1)) {
      int blank = column.indexOf(' ');
      fields.add(
          new Field(
              column.substring(0, blank),
              requireNonNull(SqlType.fromName(column.substring(blank + 1)))));
    }
    return Map.entry(function, List.copyOf(fields));
  }

  /// Names and types in order; null for a function whose columns are unknown.
  static @Nullable List<Field> of(String function, List<SqlType> arguments, SqlType result) {
    List<Field> named = NAMED.get(function);
    if (named != null) {
      return named;
    }
    RowType row = result.row();
    if (row != null) {
      return row.fields();
    }
    if (function.equals("unnest") && arguments.size() > 1) {
      List<Field> fields = new ArrayList<>();
      for (SqlType array : arguments) {
        TypeKind kind = array.kind();
        if (!array.isArray() && kind != TypeKind.INT2VECTOR && kind != TypeKind.OIDVECTOR) {
          throw new SqlException(
              SqlState.UNDEFINED_FUNCTION,
              "function unnest(" + array.sqlName() + ") does not exist");
        }
        fields.add(new Field(ColumnNames.again(function, fields.size() + 1), array.elementType()));
      }
      return fields;
    }
    return result.kind() == TypeKind.RECORD ? null : List.of(new Field(function, result));
  }

  /// Whether the alias of the table is the name of the one column too.
  static boolean isCalledAsTable(String function, List<String> columns) {
    return columns.size() == 1
        && columns.getFirst().equals(function)
        && !NAMED.containsKey(function);
  }
}
