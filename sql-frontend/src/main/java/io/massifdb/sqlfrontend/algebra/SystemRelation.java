package io.massifdb.sqlfrontend.algebra;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// The name and columns of a table whose rows are computed: a system table, or a sequence in FROM.
///
/// @param oid of a system table, the one that PostgreSQL 15 gives it (below 16384)
/// @param view whether PostgreSQL shows it as a view rather than a table
/// @param key the names of the columns of its primary key; empty if it has none
public record SystemRelation(
    String schema,
    String name,
    int oid,
    boolean view,
    List<SystemColumn> columns,
    List<String> key) {
  private static final List<SystemColumn> OF_SEQUENCE =
      List.of(
          new SystemColumn("last_value", SqlType.INT8, false),
          new SystemColumn("log_cnt", SqlType.INT8, false),
          new SystemColumn("is_called", SqlType.BOOLEAN, false));

  /// Whether a name without schema means a user's relation on the search path rather than this one.
  public boolean yields() {
    return name.startsWith(Extension.PG_STAT_STATEMENTS.sqlName());
  }

  /// The table of one row that `SELECT ... FROM sequence` sees.
  public static SystemRelation of(SequenceDescriptor sequence, String schema) {
    return new SystemRelation(
        schema, sequence.name(), (int) sequence.id(), false, OF_SEQUENCE, List.of());
  }

  /// The type that `pg_class.reltype` refers to. Like that of a user's table, it has the table's
  /// oid.
  public RowType namedRowType() {
    String shown = schema.equals(SystemSchemas.PG_CATALOG) ? name : schema + "." + name;
    return RowType.ofTable(oid, shown, rowType().fields());
  }

  public RowType rowType() {
    return RowType.of(Each.map(columns, it -> new RowType.Field(it.name(), it.type())));
  }
}
