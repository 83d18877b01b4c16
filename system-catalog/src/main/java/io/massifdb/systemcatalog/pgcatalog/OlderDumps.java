package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;

/// Keeps a pg_dump before 18 from dumping a virtual generated column. It does not know the kind,
/// and would end without an error but write the expression as a DEFAULT, which loads either not at
/// all or as another column. A cluster at version 18 needs no guard, since such a pg_dump refuses
/// it.
final class OlderDumps {
  /// Every pg_dump since 14 has this in its query for the columns of tables.
  private static final String QUERY_OF_COLUMNS = "AS src(tbloid)\nJOIN pg_catalog.pg_attribute a";

  /// pg_dump 18 added this column to that query.
  private static final String SINCE_18 = "notnull_name";

  private OlderDumps() {}

  /// Returns `attgenerated` of a virtual column, unless such a pg_dump asks.
  static String generation(
      RelationView relation, RelationView.Attribute column, DatabaseView session) {
    EvaluationContext values = session.state().values();
    String query = values.equals(EvaluationContext.NONE) ? "" : values.currentQuery();
    if (query.contains(QUERY_OF_COLUMNS) && !query.contains(SINCE_18)) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "this pg_dump cannot dump the virtual generated column \"%s\" of table \"%s\""
                  .formatted(column.name(), relation.name()))
          .withHint(
              "Use pg_dump 18 or later, which works at every value of sql.postgresql_version.");
    }
    return column.generation();
  }
}
