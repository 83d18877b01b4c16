package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.sqlfrontend.tree.Statement;

/** The command tags of DDL statements. */
final class DdlTags {
  private DdlTags() {}

  /**
   * @param rowsWritten of a CREATE TABLE AS; -1 when it made none
   */
  static String of(Statement statement, long rowsWritten) {
    return switch (statement) {
      case Statement.CreateTable _ -> "CREATE TABLE";
      case Statement.CreateTableAs create ->
          rowsWritten >= 0
              ? "SELECT " + rowsWritten
              : create.materializedView() ? "CREATE MATERIALIZED VIEW" : "CREATE TABLE AS";
      case Statement.RefreshMaterializedView _ -> "REFRESH MATERIALIZED VIEW";
      case Statement.CreateIndex _ -> "CREATE INDEX";
      case Statement.CreateView _ -> "CREATE VIEW";
      case Statement.DefineRoutine define -> define.change().tag();
      case Statement.DefineType define -> define.change().tag();
      case Statement.DefinePolicy define -> define.change().tag();
      case Statement.DefineExtension define -> define.change().tag();
      case Statement.DefinePublication define -> define.change().tag();
      case Statement.DefineTrigger define -> define.change().tag();
      case Statement.CreateSchema _ -> "CREATE SCHEMA";
      case Statement.CreateDatabase _ -> "CREATE DATABASE";
      case Statement.CreateSequence _ -> "CREATE SEQUENCE";
      case Statement.AlterSequence _ -> "ALTER SEQUENCE";
      case Statement.CreateRole _ -> "CREATE ROLE";
      case Statement.AlterRole _ -> "ALTER ROLE";
      case Statement.Drop drop -> "DROP " + drop.kind().name().replace('_', ' ');
      case Statement.Alter alter -> "ALTER " + alter.kind().name().replace('_', ' ');
      case Statement.Truncate _ -> "TRUNCATE TABLE";
      case Statement.Reindex _ -> "REINDEX";
      case Statement.ConfigureZone _ -> "CONFIGURE ZONE";
      case Statement.Comment _ -> "COMMENT";
      case Statement.Grant grant -> grant.revoke() ? "REVOKE" : "GRANT";
      case Statement.GrantRole grant -> grant.revoke() ? "REVOKE ROLE" : "GRANT ROLE";
      case Statement.AlterSettings alter -> "ALTER " + alter.kind();
      case Statement.GrantByDefault _ -> "ALTER DEFAULT PRIVILEGES";
      case Statement.Owned owned -> owned.newOwner() == null ? "DROP OWNED" : "REASSIGN OWNED";
      default -> throw new AssertionError("not DDL: " + statement);
    };
  }
}
