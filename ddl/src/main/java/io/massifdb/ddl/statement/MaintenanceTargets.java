package io.massifdb.ddl.statement;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Utility;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Validates the names in VACUUM and CLUSTER, which otherwise do nothing.
public final class MaintenanceTargets {
  private MaintenanceTargets() {}

  public static void check(Utility.Upkeep statement, DdlContext context) {
    for (SqlIdentifier name : statement.tables()) {
      Relation relation = context.findRelation(name).orElse(null);
      if (relation == null && context.findIndex(name).isEmpty()) {
        if (!SystemSchemas.isSystemName(name.names)) {
          throw DdlContext.undefinedTable(name);
        }
      } else if (statement.command().equals("CLUSTER")) {
        if (!(relation instanceof TableDescriptor table) || table.isView()) {
          throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE,
              "\"" + last(name) + "\" is not a table or materialized view");
        }
        requireIndex(table, statement.index(), context);
      }
    }
  }

  private static void requireIndex(
      TableDescriptor table, @Nullable String index, DdlContext context) {
    if (index == null || table.index(index).isPresent()) {
      return;
    }
    throw context.isTaken(table.schemaId(), index)
        ? new SqlException(
            SqlState.WRONG_OBJECT_TYPE,
            "\"" + index + "\" is not an index for table \"" + table.name() + "\"")
        : new SqlException(
            SqlState.UNDEFINED_OBJECT,
            "index \"" + index + "\" for table \"" + table.name() + "\" does not exist");
  }
}
