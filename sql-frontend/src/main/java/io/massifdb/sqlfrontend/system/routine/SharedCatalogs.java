package io.massifdb.sqlfrontend.system.routine;

import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.RowSet;

/// The rows of routines in the catalogs that all kinds of objects share.
public final class SharedCatalogs {
  private static final long PG_TYPE = 1247;
  private static final long PG_CLASS = 1259;

  private SharedCatalogs() {}

  /// Adds nothing to any other system table.
  public static void fill(String table, RowSet rows, DatabaseView database) {
    if (table.equals("pg_depend")) {
      RoutineRows.all(database).forEach(it -> dependencies(it, rows, database));
    } else if (table.equals("pg_description")) {
      for (RoutineDescriptor routine :
          Each.filter(RoutineRows.all(database), it -> it.comment() != null)) {
        rows.add()
            .set("objoid", routine.id())
            .set("classoid", RoutineRows.PG_PROC)
            .set("description", routine.comment());
      }
    }
  }

  private static void dependencies(RoutineDescriptor routine, RowSet rows, DatabaseView database) {
    Definition.of(routine).stream()
        .flatMap(it -> it.references().stream())
        .map(StoredText.Reference::objectId)
        .distinct()
        .flatMap(id -> database.catalog().relation(id).stream())
        .forEach(target ->
            rows.add()
                .set("classid", RoutineRows.PG_PROC)
                .set("objid", routine.id())
                .set("refclassid", catalogOf(target))
                .set("refobjid", target.id())
                .set("deptype", "n"));
  }

  private static long catalogOf(Relation object) {
    return object instanceof RoutineDescriptor
        ? RoutineRows.PG_PROC
        : object instanceof TypeDescriptor ? PG_TYPE : PG_CLASS;
  }
}
