package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.datatype.Casts.Context;
import io.massifdb.expression.datatype.UserCasts.UserCast;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `pg_catalog.pg_cast`: the conversions that are built in, and those of CREATE CAST.
public final class PgCast extends CatalogTable {
  private static final FixedTable BUILT_IN = new FixedTable("pg_cast");

  public PgCast() {
    super("pg_cast", 0);
  }

  @Override
  protected void fillBuiltIn(RowSet rows) {
    rows.addAll(BUILT_IN.content());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    if (!rows.wantsRest()) {
      return;
    }
    List<UserCast> casts =
        database
            .descriptor()
            .map(DatabaseDescriptor::casts)
            .map(it -> it.casts())
            .orElse(List.of());
    for (UserCast cast : casts) {
      rows.add()
          .set("oid", cast.id())
          .set("castsource", cast.source())
          .set("casttarget", cast.target())
          .set("castfunc", 0)
          .set("castcontext", letter(cast.context()))
          .set("castmethod", "i");
    }
  }

  private static String letter(Context context) {
    return switch (context) {
      case IMPLICIT -> "i";
      case ASSIGNMENT -> "a";
      case EXPLICIT -> "e";
    };
  }
}
