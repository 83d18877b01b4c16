package io.massifdb.catalog.descriptor;

import java.util.List;

/// What CREATE STATISTICS has declared on columns of a table. Nothing is collected for it. It has
/// the schema and the owner of its table.
///
/// @param number unique within the table; its oid is made of it
/// @param kinds the letters of `stxkind`
public record StatisticsObject(
    int number, String name, List<Integer> columnIds, String kinds, int target) {

  /// The kinds by their names, in PostgreSQL's order.
  public static final List<String> KIND_NAMES = List.of("ndistinct", "dependencies", "mcv");

  /// The letter of each of the [#KIND_NAMES].
  public static final String ALL_KINDS = "dfm";

  /// Its kind in [ObjectComments].
  public static final String COMMENT_KIND = "statistics";

  public StatisticsObject {
    columnIds = List.copyOf(columnIds);
  }

  public StatisticsObject withName(String changed) {
    return new StatisticsObject(number, changed, columnIds, kinds, target);
  }

  public StatisticsObject withColumns(List<Integer> changed) {
    return new StatisticsObject(number, name, changed, kinds, target);
  }

  public StatisticsObject withTarget(int changed) {
    return new StatisticsObject(number, name, columnIds, kinds, changed);
  }
}
