package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// `RETURNING [WITH (OLD AS o, NEW AS n)] targets`.
///
/// @param oldAlias null if the row before the change keeps the name `old`
/// @param newAlias null if the row after the change keeps the name `new`
public record ReturningClause(
    @Nullable SqlIdentifier oldAlias, @Nullable SqlIdentifier newAlias, List<Target> targets) {
  /// Stands for a statement without the clause.
  public static final ReturningClause NONE = new ReturningClause(null, null, List.of());

  public boolean isEmpty() {
    return targets.isEmpty();
  }
}
