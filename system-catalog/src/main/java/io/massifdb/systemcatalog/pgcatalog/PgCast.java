package io.massifdb.systemcatalog.pgcatalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.Casts.Context;
import io.massifdb.expression.datatype.UserCasts.UserCast;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `pg_catalog.pg_cast`: the conversions that are built in, and those of CREATE CAST.
public final class PgCast extends CatalogTable {
  private static final FixedTable BUILT_IN = new FixedTable("pg_cast");

  /// The casts that are functions of the library have their oids behind those of the listing.
  private static final long FIRST_OF_LIBRARY = 10_229;

  public PgCast() {
    super("pg_cast", 0);
  }

  @Override
  protected void fillBuiltIn(RowSet rows, PostgresVersion version) {
    rows.addAll(BUILT_IN.content());
    long oid = FIRST_OF_LIBRARY;
    for (FunctionCatalog.Entry entry : FunctionCatalog.of(version).functions()) {
      if (isCastOfLibrary(entry)) {
        rows.add()
            .set("oid", oid++)
            .set("castsource", entry.arguments().getFirst())
            .set("casttarget", entry.result())
            .set("castfunc", entry.oid())
            .set("castcontext", letter(Context.EXPLICIT))
            .set("castmethod", "f");
      }
    }
  }

  /// PostgreSQL names the function of a cast after its target type.
  private static boolean isCastOfLibrary(FunctionCatalog.Entry entry) {
    SqlType to = entry.arguments().size() == 1 ? SqlType.fromName(entry.name()) : null;
    SqlType from = to == null ? null : SqlType.fromOid(entry.arguments().getFirst().intValue(), -1);
    return from != null && to != null && FunctionLibrary.cast(from, to) != null;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    if (!rows.wantsRest()) {
      return;
    }
    fillOfExtensions(rows, new ExtensionCatalog(database));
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
          .set("castfunc", cast.functionId())
          .set("castcontext", letter(cast.context()))
          .set("castmethod", cast.functionId() == 0 ? "i" : "f");
    }
  }

  private static void fillOfExtensions(RowSet rows, ExtensionCatalog extensions) {
    for (FunctionCatalog.Entry entry : ExtensionCatalog.castFunctions()) {
      if (extensions.namespace(ExtensionCatalog.owner(entry)) != 0) {
        Function function = requireNonNull(entry.function());
        Context context = Casts.context(function.arguments().getFirst(), function.result());
        rows.add()
            .set("oid", entry.oid())
            .set("castsource", entry.arguments().getFirst())
            .set("casttarget", entry.result())
            .set("castfunc", entry.oid())
            .set("castcontext", letter(requireNonNull(context)))
            .set("castmethod", "f");
      }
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
