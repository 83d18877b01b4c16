package io.massifdb.ddl.statement;

import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.database.Databases;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.ddl.grant.OwnerGrants;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.partition.PartitionedTables;
import io.massifdb.ddl.role.Roles;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.ddl.table.TableDefinition;
import io.massifdb.ddl.view.Views;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The entry of this package: one method per kind of statement. Pure. */
public final class DdlStatements {

  private DdlStatements() {}

  public static SchemaChange createTable(Ddl.CreateTable statement, DdlContext context) {
    return statement.partitions().equals(PartitionClauses.NONE)
        ? TableDefinition.create(ColumnTypes.resolved(statement, context), context)
        : PartitionedTables.create(statement, context);
  }

  public static SchemaChange defineType(Ddl.DefineType statement, DdlContext context) {
    return TypeStatements.define(statement.change(), context);
  }

  /** CREATE TABLE AS, once the query's columns are known; the rows are inserted by the session. */
  public static SchemaChange createTableAs(
      Ddl.CreateTableAs statement, List<String> columns, List<SqlType> types, DdlContext context) {
    if (statement.materializedView() && Views.readsTemporary(statement.querySql(), context)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "materialized views must not use temporary tables or views");
    }
    return TableDefinition.create(
        statement, Views.named(statement.columns(), columns), types, context);
  }

  public static SchemaChange createIndex(Ddl.CreateIndex statement, DdlContext context) {
    return IndexDefinition.create(statement, context);
  }

  public static SchemaChange drop(Ddl.Drop statement, DdlContext context) {
    return Drops.drop(statement, context);
  }

  public static SchemaChange alter(Ddl.Alter statement, DdlContext context) {
    return TableAlterations.alter(ColumnTypes.resolved(statement, context), context);
  }

  public static SchemaChange createSequence(Ddl.CreateSequence statement, DdlContext context) {
    return Sequences.create(statement, context);
  }

  public static SchemaChange comment(Ddl.Comment statement, DdlContext context) {
    return Comments.comment(statement, context);
  }

  public static SchemaChange alterSequence(Ddl.AlterSequence statement, DdlContext context) {
    return Sequences.alter(statement, context);
  }

  public static SchemaChange createRole(
      Ddl.CreateRole statement, DdlContext context, UnaryOperator<String> verifier) {
    return Roles.create(statement, context, verifier);
  }

  public static SchemaChange alterRole(
      Ddl.AlterRole statement, DdlContext context, UnaryOperator<String> verifier) {
    return Roles.alter(statement, context, verifier);
  }

  public static SchemaChange grant(
      Ddl.Grant statement, DdlContext context, GrantAuthority authority) {
    return Grants.grant(statement, context, authority);
  }

  /** {@code value} is the text of the new value, null for RESET; {@code name} null for all. */
  public static SchemaChange alterSettings(
      Ddl.AlterSettings statement,
      @Nullable String name,
      @Nullable String value,
      DdlContext context) {
    return Databases.set(statement, name, value, context);
  }

  public static SchemaChange grantByDefault(Ddl.GrantByDefault statement, DdlContext context) {
    return DefaultGrants.alter(statement, context);
  }

  /**
   * What a definition leads to, with the default grants of new objects and the grants of new
   * owners.
   */
  public static SchemaChange withDefaultGrants(SchemaChange change, DdlContext context) {
    return change.then(
        SchemaChange.of(
            DefaultGrants.applied(
                context, OwnerGrants.handedOver(context.catalog(), change.catalog()))));
  }

  public static SchemaChange grantRole(Ddl.GrantRole statement, DdlContext context) {
    return Roles.grant(statement, context);
  }

  public static SchemaChange owned(Ddl.Owned statement, DdlContext context) {
    return Drops.owned(statement, context);
  }
}
