package io.massifdb.sqlengine.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes row values from the detail of a constraint error unless the role may read every column
 * that the detail shows, and every row. If the columns cannot be determined, the values are
 * removed.
 */
public final class ErrorDetails {
  private ErrorDetails() {}

  /** The error as the role may see it; {@code role} is asked only if the error shows values. */
  public static SqlException visible(SqlException error, long databaseId, Supplier<Rights> role) {
    String detail = error.detail();
    if (detail == null || !showsValues(error, detail)) {
      return error;
    }
    Rights rights = role.get();
    if (rights.isUnrestricted() || mayRead(error, detail, databaseId, rights)) {
      return error;
    }
    SqlException hidden =
        new SqlException(error.state(), error.message(), withoutValues(error, detail), error.hint())
            .withSubject(error.subject());
    String context = error.context();
    return context == null ? hidden : hidden.withContext(context);
  }

  private static boolean showsRow(String detail) {
    return detail.startsWith("Failing row")
        || detail.startsWith("Partition key of the failing row");
  }

  private static boolean showsValues(SqlException error, String detail) {
    boolean ofConstraint =
        error.state().code().startsWith("23")
            || error.state().equals(SqlState.WITH_CHECK_OPTION_VIOLATION);
    // Only the table's owner builds an index, which is what finds a key "duplicated".
    return ofConstraint
        && (showsRow(detail) || detail.startsWith("Key ("))
        && !detail.endsWith(" is duplicated.")
        && !error.message().startsWith("could not create exclusion");
  }

  private static boolean mayRead(
      SqlException error, String detail, long databaseId, Rights rights) {
    String schema = error.subject().schema();
    String name = error.subject().table();
    CatalogSnapshot catalog = rights.catalog();
    TableDescriptor table =
        schema == null || name == null
            ? null
            : catalog.table(databaseId, schema, name).orElse(null);
    if (table == null) {
      return false;
    }
    if (showsRow(detail)) {
      return mayRead(
          table, table.visibleColumns().stream().map(ColumnDescriptor::id).toList(), rights);
    }
    String constraint = error.subject().constraint();
    if (error.state().equals(SqlState.UNIQUE_VIOLATION)
        || error.state().equals(SqlState.EXCLUSION_VIOLATION)) {
      return table.allIndexes().stream()
          .filter(index -> index.name().equals(constraint))
          .anyMatch(index ->
              mayRead(table, index.columns().stream().map(IndexColumn::columnId).toList(), rights));
    }
    return table.foreignKeys().stream()
        .filter(key -> key.name().equals(constraint))
        .anyMatch(key -> mayReadKey(error, table, key, rights));
  }

  private static boolean mayReadKey(
      SqlException error, TableDescriptor child, ForeignKey key, Rights rights) {
    return isStillReferenced(error)
        ? rights
            .catalog()
            .table(key.referencedTableId())
            .filter(parent -> mayRead(parent, key.referencedColumnIds(), rights))
            .isPresent()
        : mayRead(child, key.columnIds(), rights);
  }

  private static boolean mayRead(TableDescriptor table, List<Integer> columnIds, Rights rights) {
    return !RowSecurity.restricts(table, rights)
        && columnIds.stream().allMatch(id -> rights.mayOnColumn("select", table, id));
  }

  private static boolean isStillReferenced(SqlException error) {
    return error.message().startsWith("update or delete");
  }

  /** PostgreSQL keeps the sentence of a foreign key and drops any other detail. */
  private static @Nullable String withoutValues(SqlException error, String detail) {
    if (!error.state().equals(SqlState.FOREIGN_KEY_VIOLATION)) {
      return null;
    }
    int end =
        detail.lastIndexOf(
            isStillReferenced(error)
                ? ") is still referenced from table \""
                : ") is not present in table \"");
    return end < 0 ? null : "Key" + detail.substring(end + 1);
  }
}
