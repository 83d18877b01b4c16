package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.BuiltinLocale;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.dependency.RecordedVersions;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_collation`.
public final class PgCollation extends CatalogTable {
  private static final FixedTable BY_CODE_POINTS = new FixedTable("pg_collation");
  private static final int UTF8 = 6;
  private static final String UCS_BASIC = "ucs_basic";

  /// PostgreSQL never changes the order of the provider `builtin`.
  private static final String BUILTIN_VERSION = "1";

  public record Named(long oid, long schema, String name) {}

  public PgCollation() {
    super("pg_collation", 0, SystemKey.oid("oid"), SystemKey.name("collname"));
  }

  public static List<Named> names(DatabaseView database) {
    List<Named> names = new ArrayList<>();
    for (CatalogCollations.Found it : database.collations().all()) {
      names.add(new Named(it.defined().id(), it.schema().id(), it.defined().name()));
    }
    for (List<@Nullable Object> row : BY_CODE_POINTS.content()) {
      names.add(
          new Named(
              (Long) Objects.requireNonNull(row.getFirst()),
              SystemSchemas.PG_CATALOG_OID,
              String.valueOf(row.get(1))));
    }
    for (BuiltInCollations.Entry it : BuiltInCollations.icu()) {
      names.add(new Named(it.oid(), SystemSchemas.PG_CATALOG_OID, it.collation().name()));
    }
    return names;
  }

  @Override
  protected void fillBuiltIn(RowSet rows) {
    rows.addAll(Each.filter(BY_CODE_POINTS.content(), row -> !UCS_BASIC.equals(row.get(1))));
    describeUcsBasic(rows.add());
    for (BuiltInCollations.Entry it : BuiltInCollations.icu()) {
      describe(rows.add(), it.oid(), it.collation())
          .set("collnamespace", SystemSchemas.PG_CATALOG_OID)
          .set("collowner", DatabaseView.BOOTSTRAP_ROLE);
    }
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    if (!rows.wantsRest()) {
      return;
    }
    for (CatalogCollations.Found it : database.collations().all()) {
      describe(rows.add(), it.defined().id(), it.defined().collation())
          .set("collnamespace", it.schema().id())
          .set("collowner", database.roleOid(it.owner(database.catalog())));
    }
  }

  /// PostgreSQL 17 moved it from the C library to the provider `builtin`.
  private static void describeUcsBasic(RowSet.Row row) {
    describe(row, BuiltInCollations.codePointOid(UCS_BASIC, 0), Collation.named(UCS_BASIC))
        .set("collnamespace", SystemSchemas.PG_CATALOG_OID)
        .set("collowner", DatabaseView.BOOTSTRAP_ROLE)
        .setOnRead("collprovider", it -> isBuiltin(it) ? "b" : "c")
        .setOnRead("collcollate", it -> isBuiltin(it) ? null : "C")
        .setOnRead("collctype", it -> isBuiltin(it) ? null : "C")
        .set("colllocale", "C")
        .setOnRead("collversion", it -> isBuiltin(it) ? BUILTIN_VERSION : null);
  }

  /// Whether the system tables know the provider `builtin`.
  private static boolean isBuiltin(DatabaseView database) {
    return database.postgresVersion().listsLaterObjects();
  }

  private static RowSet.Row describe(RowSet.Row row, long oid, Collation collation) {
    row.set("oid", oid)
        .set("collname", collation.name())
        .set("collisdeterministic", collation.deterministic());
    BuiltinLocale builtin = collation.builtinLocale();
    String locale =
        builtin != null
            ? builtin.sqlName()
            : BuiltInCollations.isUnicode(collation) ? "und" : collation.locale();
    return collation.isByCodePoints()
        ? row.set("collprovider", "c")
            .set("collencoding", UTF8)
            .set("collcollate", "C")
            .set("collctype", "C")
        : row.set("collprovider", builtin == null ? "i" : "b")
            .set("collencoding", builtin == null ? -1 : UTF8)
            .set("colliculocale", locale)
            .set("colllocale", locale)
            .setOnRead(
                "collversion",
                database ->
                    RecordedVersions.of(database.catalog(), database.id())
                        .byName()
                        .getOrDefault(collation.name(), collation.version()));
  }

  /// `pg_collation_actual_version`: null for code point order.
  public static @Nullable String actualVersion(long oid, DatabaseView database) {
    for (CatalogCollations.Found it : database.collations().all()) {
      if (it.defined().id() == oid) {
        return it.defined().collation().isByCodePoints() ? null : Collation.actualVersion();
      }
    }
    if (Each.any(BY_CODE_POINTS.content(), row -> Objects.equals(row.getFirst(), oid))) {
      boolean builtin = oid == BuiltInCollations.codePointOid(UCS_BASIC, 0) && isBuiltin(database);
      return builtin ? BUILTIN_VERSION : null;
    }
    if (!BuiltInCollations.isIcuOid(oid)) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "collation with OID " + oid + " does not exist");
    }
    return Collation.actualVersion();
  }
}
