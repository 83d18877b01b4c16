package io.massifdb.catalog.descriptor;

import io.massifdb.expression.text.Quoting;

/// One column of an index key and its order.
///
/// @param nullsFirst PostgreSQL's default is nulls last when ascending, nulls first when descending
/// @param codePointCollation as in [ColumnDescriptor], if the index names another than its column
public record IndexColumn(
    int columnId, boolean descending, boolean nullsFirst, String codePointCollation) {
  public IndexColumn(int columnId, boolean descending, boolean nullsFirst) {
    this(columnId, descending, nullsFirst, "");
  }

  /// The COLLATE clause with a space before it, or empty.
  public String collateClause() {
    return codePointCollation.isEmpty() ? "" : " COLLATE " + Quoting.identifier(codePointCollation);
  }

  public static IndexColumn ascending(int columnId) {
    return new IndexColumn(columnId, false, false);
  }

  public static IndexColumn descending(int columnId) {
    return new IndexColumn(columnId, true, true);
  }
}
