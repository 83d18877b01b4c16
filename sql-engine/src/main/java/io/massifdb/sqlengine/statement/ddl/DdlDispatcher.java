package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.database.Databases;
import io.massifdb.ddl.database.Schemas;
import io.massifdb.ddl.extension.Extensions;
import io.massifdb.ddl.index.Reindexing;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.publication.Publications;
import io.massifdb.ddl.routine.Routines;
import io.massifdb.ddl.statement.DdlStatements;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.ddl.view.Views;
import io.massifdb.ddl.zone.ZoneChanges;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.settings.DefaultSettings;
import io.massifdb.sqlengine.statement.ddl.rows.DdlValues;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.function.UnaryOperator;

/** Hands a DDL statement to the method of {@link DdlStatements} that computes its change. */
public final class DdlDispatcher {
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final RangeAdministration ranges;
  private final ClusterVersion version;
  private final RandomSource random;

  public DdlDispatcher(
      SessionTransaction transaction,
      PlanExecutor executor,
      RangeAdministration ranges,
      ClusterVersion version,
      RandomSource random) {
    this.transaction = transaction;
    this.executor = executor;
    this.ranges = ranges;
    this.version = version;
    this.random = random;
  }

  SchemaChange change(Statement statement, Arguments arguments, DdlContext context) {
    UnaryOperator<String> verifier = this::verifier;
    return switch (statement) {
      case Statement.CreateTable create -> DdlStatements.createTable(create, context);
      case Statement.CreateTableAs create -> {
        PlannedStatement query = planned(create.query(), create.querySql(), arguments);
        executor.requireRights(query);
        yield DdlStatements.createTableAs(create, names(query), query.declaredTypes(), context);
      }
      case Statement.RefreshMaterializedView refresh -> Views.refresh(refresh, context);
      case Statement.DefineRoutine define ->
          Routines.define(
              define.change(),
              context,
              Authorizer.grantAuthority(context.rights()),
              executor.routines()::setting);
      case Statement.DefineType define -> DdlStatements.defineType(define, context);
      case Statement.DefinePolicy define -> Policies.define(define.change(), context);
      case Statement.DefineExtension define ->
          Extensions.define(define.change(), version::confirmActive, context);
      case Statement.DefinePublication define -> Publications.define(define.change(), context);
      case Statement.CreateIndex create -> DdlStatements.createIndex(create, context);
      case Statement.DefineTrigger define -> Triggers.define(define.change(), context);
      case Statement.Reindex reindex -> Reindexing.reindex(reindex, context);
      case Statement.CreateView create -> {
        PlannedStatement query = planned(create.query(), create.querySql(), arguments);
        yield Views.createView(create, names(query), DdlValues.storable(query.types()), context);
      }
      case Statement.CreateSchema create -> Schemas.create(create, context);
      case Statement.CreateDatabase create -> {
        requireNoBlock("CREATE DATABASE");
        yield Databases.create(create, context);
      }
      case Statement.CreateSequence create -> DdlStatements.createSequence(create, context);
      case Statement.ConfigureZone zone -> {
        version.require(FormatFeature.PLACEMENT, "CONFIGURE ZONE");
        yield ZoneChanges.configure(zone, context, ranges::localities);
      }
      case Statement.Comment comment -> DdlStatements.comment(comment, context);
      case Statement.AlterSequence alter -> DdlStatements.alterSequence(alter, context);
      case Statement.CreateRole create -> DdlStatements.createRole(create, context, verifier);
      case Statement.AlterRole alter -> DdlStatements.alterRole(alter, context, verifier);
      case Statement.Drop drop -> DdlStatements.drop(drop, context);
      case Statement.Grant grant ->
          DdlStatements.grant(grant, context, Authorizer.grantAuthority(context.rights()));
      case Statement.GrantRole grant -> DdlStatements.grantRole(grant, context);
      case Statement.GrantByDefault grant -> DdlStatements.grantByDefault(grant, context);
      case Statement.AlterSettings alter -> DefaultSettings.alter(alter, context);
      case Statement.Owned owned -> DdlStatements.owned(owned, context);
      case Statement.Alter alter -> DdlStatements.alter(alter, context);
      default -> throw new AssertionError("not DDL: " + statement);
    };
  }

  private void requireNoBlock(String command) {
    if (transaction.inBlock()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, command + " cannot run inside a transaction block");
    }
  }

  private String verifier(String password) {
    byte[] salt = new byte[Passwords.SALT_BYTES];
    random.nextBytes(salt);
    return Passwords.verifier(password, salt);
  }

  private PlannedStatement planned(Statement.Query query, String sql, Arguments arguments) {
    return executor.plans().of(new ParsedStatement(query, sql, 0, 0, List.of()), arguments.types());
  }

  private static List<String> names(PlannedStatement query) {
    return query.columns().stream().map(Column::name).toList();
  }
}
