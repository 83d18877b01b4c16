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

  /// The kinds of an object on expressions. Only its name and the columns that it reads are kept,
  /// so that later statements find it. The system tables leave it out.
  public static final String ON_EXPRESSIONS = "e";

  /// Its kind in [ObjectComments].
  public static final String COMMENT_KIND = "statistics";

  public StatisticsObject {
    columnIds = List.copyOf(columnIds);
  }

  public boolean isListed() {
    return !kinds.equals(ON_EXPRESSIONS);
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
