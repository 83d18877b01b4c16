package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;

/// A view of `information_schema` that is built in full for each read.
final class StandardView extends ListedTable {
  private static final int NAME_BYTES_MAX = 63;

  private final BiConsumer<RowSet, DatabaseView> filler;

  StandardView(String name, BiConsumer<RowSet, DatabaseView> filler) {
    super(SystemSchemas.INFORMATION_SCHEMA, name);
    this.filler = filler;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    filler.accept(rows, database);
  }

  /// Sets the three columns that name an object, such as `table_catalog`, `table_schema` and
  /// `table_name` for the prefix `table`.
  static RowSet.Row name(
      RowSet.Row row, String prefix, String schema, String name, DatabaseView database) {
    return row.set(prefix + "_catalog", database.name())
        .set(prefix + "_schema", schema)
        .set(prefix + "_name", name);
  }

  static RowSet.Row name(RowSet.Row row, String prefix, Relation object, DatabaseView database) {
    return name(row, prefix, database.schemaName(object.schemaId()), object.name(), database);
  }

  /// The name that tells a routine from its overloads. The id is kept whole within a name's length.
  static String specificName(RoutineDescriptor routine) {
    String suffix = "_" + routine.id();
    String name = routine.name();
    while ((name + suffix).getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
      name = name.substring(0, name.offsetByCodePoints(name.length(), -1));
    }
    return name + suffix;
  }

  static RowSet.Row specific(RowSet.Row row, RoutineDescriptor routine, DatabaseView database) {
    return name(
        row, "specific", database.schemaName(routine.schemaId()), specificName(routine), database);
  }

  static String yesOrNo(boolean value) {
    return value ? "YES" : "NO";
  }

  /// The tables and views. The standard knows no materialized views.
  static List<RelationView> standard(List<RelationView> relations) {
    return Each.filter(
        relations,
        it -> it.kind() == RelationView.Kind.TABLE || it.kind() == RelationView.Kind.VIEW);
  }

  /// The users' tables and views, without materialized views.
  static List<TableDescriptor> standardTables(List<TableDescriptor> tables) {
    return Each.filter(tables, it -> !it.isMaterializedView());
  }
}
