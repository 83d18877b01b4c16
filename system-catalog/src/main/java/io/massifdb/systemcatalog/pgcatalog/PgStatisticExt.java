package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_statistic_ext`: what CREATE STATISTICS has declared.
public final class PgStatisticExt extends CatalogTable {

  static final long OID = 3381;

  public PgStatisticExt() {
    super("pg_statistic_ext", 0, SystemKey.oid("oid"), SystemKey.parent("stxrelid"));
  }

  public static long oid(TableDescriptor table, StatisticsObject object) {
    return SyntheticOids.of(table.id(), object.number());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      for (StatisticsObject each : table.declarations().listedStatistics()) {
        List<Long> numbers = Each.map(ordered(table, each), id -> (long) table.columnNumber(id));
        rows.add()
            .set("oid", oid(table, each))
            .set("stxrelid", table.id())
            .set("stxname", each.name())
            .set("stxnamespace", table.schemaId())
            .set("stxowner", database.roleOid(table.owner()))
            .set("stxstattarget", PgAttribute.statisticsTarget(each.target(), database))
            .set("stxkeys", RowSet.vector(SqlType.INT2, numbers))
            .set(
                "stxkind",
                ArrayValue.of(
                    SqlType.of(TypeKind.INTERNAL_CHAR),
                    each.kinds().chars().mapToObj(Character::toString).toList()));
      }
    }
  }

  /// `pg_get_statisticsobjdef`.
  public static @Nullable String definition(long oid, DatabaseView database) {
    return text(
        oid,
        database,
        (table, object) -> {
          String schema = database.schemaName(table.schemaId());
          String kinds =
              object.kinds().equals(StatisticsObject.ALL_KINDS)
                  ? ""
                  : object
                      .kinds()
                      .chars()
                      .mapToObj(it ->
                          StatisticsObject.KIND_NAMES.get(StatisticsObject.ALL_KINDS.indexOf(it)))
                      .collect(Collectors.joining(", ", " (", ")"));
          return "CREATE STATISTICS %s%s ON %s FROM %s"
              .formatted(
                  ObjectDefinitions.qualified(schema, object.name()),
                  kinds,
                  columns(table, object),
                  new ObjectDefinitions(database).visibleName(schema, table.name()));
        });
  }

  /// `pg_get_statisticsobjdef_columns`.
  public static @Nullable String columns(long oid, DatabaseView database) {
    return text(oid, database, PgStatisticExt::columns);
  }

  private static String columns(TableDescriptor table, StatisticsObject object) {
    return String.join(
        ", ", Each.map(ordered(table, object), id -> Quoting.identifier(table.column(id).name())));
  }

  /// PostgreSQL lists the columns in the order of the table.
  private static List<Integer> ordered(TableDescriptor table, StatisticsObject object) {
    return object.columnIds().stream().sorted(Comparator.comparingInt(table::ordinal)).toList();
  }

  private static @Nullable String text(
      long oid,
      DatabaseView database,
      BiFunction<TableDescriptor, StatisticsObject, String> print) {
    return database
        .owningTables(oid)
        .flatMap(table ->
            table.declarations().listedStatistics().stream()
                .filter(it -> oid(table, it) == oid)
                .map(it -> print.apply(table, it)))
        .findFirst()
        .orElse(null);
  }
}
