package io.massifdb.sqlfrontend.bind.context;

import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.sqlfrontend.tree.AsOf;

/// Tells the binder what a table's `AS OF SYSTEM TIME` means in the running statement.
public interface PastMoments {
  /// For text that no session runs, such as a definition.
  PastMoments NONE =
      clause -> {
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED, "AS OF SYSTEM TIME is not allowed here")
            .withPosition(clause.position());
      };

  /// @param order the catalog of that time, with the search path as it applies there
  record Moment(HistoryAccess.Reader reader, SearchOrder order) {}

  Moment of(AsOf clause);
}
