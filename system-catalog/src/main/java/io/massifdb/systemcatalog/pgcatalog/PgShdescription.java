package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.Commented;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_shdescription`: the comments on databases and roles.
public final class PgShdescription extends ListedTable {

  private static final long DATABASES = 1262;
  private static final long ROLES = 1260;

  public PgShdescription() {
    super("pg_shdescription");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    database.catalog().databases().forEach(it -> add(rows, DATABASES, it, database));
    database.catalog().roles().forEach(it -> add(rows, ROLES, it, database));
  }

  private static <T extends Descriptor & Commented> void add(
      RowSet rows, long catalog, T object, DatabaseView database) {
    comment(object, database)
        .ifPresent(text ->
            rows.add()
                .set("objoid", object.id())
                .set("classoid", catalog)
                .set("description", text));
  }

  /// `shobj_description`.
  ///
  /// @param catalog the name of the system table that lists the object
  public static @Nullable String of(long oid, String catalog, DatabaseView database) {
    Optional<String> text =
        switch (catalog) {
          case "pg_database" ->
              database.catalog().database(oid).flatMap(it -> comment(it, database));
          case "pg_authid" -> database.catalog().role(oid).flatMap(it -> comment(it, database));
          default -> Optional.empty();
        };
    return text.orElse(null);
  }

  private static <T extends Descriptor & Commented> Optional<String> comment(
      T object, DatabaseView database) {
    return object.comments().on(ObjectComments.Target.WHOLE).map(it -> database.shown(object, it));
  }
}
