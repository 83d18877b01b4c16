package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.Commented;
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
    database.catalog().databases().forEach(it -> add(rows, it.id(), DATABASES, it));
    database.catalog().roles().forEach(it -> add(rows, it.id(), ROLES, it));
  }

  private static void add(RowSet rows, long oid, long catalog, Commented object) {
    comment(object)
        .ifPresent(text ->
            rows.add().set("objoid", oid).set("classoid", catalog).set("description", text));
  }

  /// `shobj_description`.
  ///
  /// @param catalog the name of the system table that lists the object
  public static @Nullable String of(long oid, String catalog, DatabaseView database) {
    Optional<? extends Commented> object =
        switch (catalog) {
          case "pg_database" -> database.catalog().database(oid);
          case "pg_authid" -> database.catalog().role(oid);
          default -> Optional.empty();
        };
    return object.flatMap(PgShdescription::comment).orElse(null);
  }

  private static Optional<String> comment(Commented object) {
    return object.comments().on(ObjectComments.Target.WHOLE);
  }
}
