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
import io.massifdb.sqlfrontend.tree.Ddl;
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
      case Ddl.CreateTable create -> DdlStatements.createTable(create, context);
      case Ddl.CreateTableAs create -> {
        PlannedStatement query = planned(create.query(), create.querySql(), arguments);
        executor.requireRights(query);
        yield DdlStatements.createTableAs(create, names(query), query.declaredTypes(), context);
      }
      case Ddl.RefreshMaterializedView refresh -> Views.refresh(refresh, context);
      case Ddl.DefineRoutine define ->
          Routines.define(
              define.change(),
              context,
              Authorizer.grantAuthority(context.rights()),
              executor.routines()::setting);
      case Ddl.DefineType define -> DdlStatements.defineType(define, context);
      case Ddl.DefinePolicy define -> Policies.define(define.change(), context);
      case Ddl.DefineExtension define ->
          Extensions.define(define.change(), version::confirmActive, context);
      case Ddl.DefinePublication define -> Publications.define(define.change(), context);
      case Ddl.CreateIndex create -> DdlStatements.createIndex(create, context);
      case Ddl.DefineTrigger define -> Triggers.define(define.change(), context);
      case Ddl.Reindex reindex -> Reindexing.reindex(reindex, context);
      case Ddl.CreateView create -> {
        PlannedStatement query = planned(create.query(), create.querySql(), arguments);
        yield Views.createView(create, names(query), DdlValues.storable(query.types()), context);
      }
      case Ddl.CreateSchema create -> Schemas.create(create, context);
      case Ddl.CreateDatabase create -> {
        requireNoBlock("CREATE DATABASE");
        yield Databases.create(create, context);
      }
      case Ddl.CreateSequence create -> DdlStatements.createSequence(create, context);
      case Ddl.ConfigureZone zone -> {
        version.require(FormatFeature.PLACEMENT, "CONFIGURE ZONE");
        yield ZoneChanges.configure(zone, context, ranges::localities);
      }
      case Ddl.Comment comment -> DdlStatements.comment(comment, context);
      case Ddl.AlterSequence alter -> DdlStatements.alterSequence(alter, context);
      case Ddl.CreateRole create -> DdlStatements.createRole(create, context, verifier);
      case Ddl.AlterRole alter -> DdlStatements.alterRole(alter, context, verifier);
      case Ddl.Drop drop -> DdlStatements.drop(drop, context);
      case Ddl.Grant grant ->
          DdlStatements.grant(grant, context, Authorizer.grantAuthority(context.rights()));
      case Ddl.GrantRole grant -> DdlStatements.grantRole(grant, context);
      case Ddl.GrantByDefault grant -> DdlStatements.grantByDefault(grant, context);
      case Ddl.AlterSettings alter -> DefaultSettings.alter(alter, context);
      case Ddl.Owned owned -> DdlStatements.owned(owned, context);
      case Ddl.Alter alter -> DdlStatements.alter(alter, context);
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
