package io.massifdb.sqlengine.state;

import io.massifdb.sqlfrontend.tree.Statement;

/** Sorts statements by who runs them: the planner, the DDL runner, or else the command runner. */
public final class StatementKinds {
  private StatementKinds() {}

  /** True for queries and DML, which go through the planner. */
  public static boolean isPlanned(Statement statement) {
    return switch (statement) {
      case Statement.Query _,
          Statement.Insert _,
          Statement.Update _,
          Statement.Delete _,
          Statement.Merge _ ->
          true;
      default -> false;
    };
  }

  public static boolean isDdl(Statement statement) {
    return switch (statement) {
      case Statement.CreateTable _,
          Statement.CreateTableAs _,
          Statement.CreateIndex _,
          Statement.CreateView _,
          Statement.DefineType _,
          Statement.DefineRoutine _,
          Statement.DefineTrigger _,
          Statement.DefinePolicy _,
          Statement.DefineExtension _,
          Statement.DefinePublication _,
          Statement.RefreshMaterializedView _,
          Statement.CreateSchema _,
          Statement.CreateDatabase _,
          Statement.CreateSequence _,
          Statement.AlterSequence _,
          Statement.CreateRole _,
          Statement.AlterRole _,
          Statement.Drop _,
          Statement.Alter _,
          Statement.Truncate _,
          Statement.Reindex _,
          Statement.Comment _,
          Statement.ConfigureZone _,
          Statement.Grant _,
          Statement.GrantRole _,
          Statement.GrantByDefault _,
          Statement.AlterSettings _,
          Statement.Owned _ ->
          true;
      default -> false;
    };
  }
}
