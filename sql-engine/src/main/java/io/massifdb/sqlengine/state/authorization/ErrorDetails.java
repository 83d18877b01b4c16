package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.SqlException;
import java.util.function.Supplier;

/// Removes row values from the detail of an error unless the role may read every column that the
/// detail shows, and every row.
public final class ErrorDetails {
  private ErrorDetails() {}

  /// The error as the role may see it; `role` is asked only if the error shows values.
  public static SqlException visible(SqlException error, Supplier<Rights> role) {
    ShownValues shown = error.shown();
    return shown == null || mayRead(shown, role.get()) ? error : error.withoutValues();
  }

  private static boolean mayRead(ShownValues shown, Rights rights) {
    if (rights.isUnrestricted()) {
      return true;
    }
    TableDescriptor table = rights.catalog().table(shown.tableId()).orElse(null);
    return table != null
        && !rights.isSubjectToPolicies(table)
        && shown.columnIds().stream().allMatch(id -> rights.mayOnColumn("select", table, id));
  }
}
