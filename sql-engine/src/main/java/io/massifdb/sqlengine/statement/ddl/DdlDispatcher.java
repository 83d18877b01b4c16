package io.massifdb.sqlengine.statement.ddl;

import static io.massifdb.sqlengine.state.authorization.AccessRule.Unchecked.ITEM_BY_ITEM;
import static io.massifdb.sqllocks.lock.LockMode.ACCESS_EXCLUSIVE;
import static io.massifdb.sqllocks.lock.LockMode.EXCLUSIVE;
import static io.massifdb.sqllocks.lock.LockMode.SHARE;
import static io.massifdb.sqllocks.lock.LockMode.SHARE_ROW_EXCLUSIVE;
import static io.massifdb.sqllocks.lock.LockMode.SHARE_UPDATE_EXCLUSIVE;

import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.database.Databases;
import io.massifdb.ddl.database.PostgresVersionChange;
import io.massifdb.ddl.database.Schemas;
import io.massifdb.ddl.declaration.StatisticsDeclarations;
import io.massifdb.ddl.extension.Extensions;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.index.Reindexing;
import io.massifdb.ddl.inheritance.Parents;
import io.massifdb.ddl.partition.PartitionedTables;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.publication.Publications;
import io.massifdb.ddl.role.Memberships;
import io.massifdb.ddl.role.Roles;
import io.massifdb.ddl.routine.Routines;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.ddl.statement.Comments;
import io.massifdb.ddl.statement.Drops;
import io.massifdb.ddl.statement.TableAlterations;
import io.massifdb.ddl.statement.TypeStatements;
import io.massifdb.ddl.table.ConstraintInvalidation;
import io.massifdb.ddl.table.TableDefinition;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.ddl.trigger.EventTriggers;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.ddl.view.Views;
import io.massifdb.ddl.zone.ZoneChanges;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.state.audit.AuditEvent.Kind;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.authorization.Requirements;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.settings.DefaultSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.statement.ddl.rows.DdlValues;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.ObjectKind;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.sqllocks.lock.LockMode;
import java.util.List;
import java.util.Objects;

/// Gives each DDL statement its [DdlHandler].
public final class DdlDispatcher {
  private final BlockStatus status;
  private final PlanExecutor executor;
  private final RangeAdministration ranges;
  private final RandomSource random;

  public DdlDispatcher(
      BlockStatus status, PlanExecutor executor, RangeAdministration ranges, RandomSource random) {
    this.status = status;
    this.executor = executor;
    this.ranges = ranges;
    this.random = random;
  }

  /// The switch has no default, so a new statement does not compile until it has a handler.
  DdlHandler handler(Ddl statement) {
    return switch (statement) {
      case Ddl.CreateTable it -> createTable(it);
      case Ddl.CreateTableAs it ->
          new DdlHandler(
              role -> role.create(it.name(), it.temporary()),
              (context, arguments) -> createTableAs(it, arguments, context));
      case Ddl.CreateView it ->
          new DdlHandler(
                  role -> role.create(it.name(), it.temporary()),
                  (context, arguments) -> createView(it, arguments, context))
              .waitingFor(it.orReplace() && !it.temporary() ? List.of(it.name()) : List.of());
      case Ddl.RefreshMaterializedView it ->
          new DdlHandler(role -> role.maintain(it.name()), context -> Views.refresh(it, context))
              .locking(it.concurrently() ? EXCLUSIVE : ACCESS_EXCLUSIVE)
              .waitingFor(List.of(it.name()));
      case Ddl.CreateIndex it ->
          new DdlHandler(
                  role -> role.createIndex(it.table()),
                  context -> IndexDefinition.create(it, context))
              .locking(SHARE)
              .waitingFor(List.of(it.table()))
              .concurrently(it.concurrently())
              .standalone(it.concurrently());
      case Ddl.Reindex it -> reindex(it);
      case Ddl.Alter it -> alter(it);
      case Ddl.Drop it ->
          new DdlHandler(role -> role.drop(it), context -> Drops.drop(it, context))
              .waitingFor(isRelation(it.kind()) ? it.names() : List.of())
              .concurrently(it.concurrently())
              .standalone(it.concurrently() || it.kind() == ObjectKind.DATABASE)
              .audited(auditOf(it.kind()));
      case Ddl.Truncate it ->
          new DdlHandler(role -> role.truncate(it), context -> Truncation.truncate(it, context))
              .waitingFor(it.tables());
      case Ddl.CreateSequence it ->
          new DdlHandler(
              role -> role.create(it.name(), it.temporary()),
              context -> Sequences.create(it, context));
      case Ddl.AlterSequence it ->
          new DdlHandler(
                  role -> role.ownRelation(it.name()), context -> Sequences.alter(it, context))
              .locking(SHARE_ROW_EXCLUSIVE)
              .waitingFor(List.of(it.name()));
      case Ddl.CreateSchema it ->
          new DdlHandler(Requirements::createInDatabase, context -> Schemas.create(it, context));
      case Ddl.CreateDatabase it ->
          new DdlHandler(Requirements::createDatabase, context -> createDatabase(it, context))
              .standalone(true);
      case Ddl.DefineType(var it) ->
          new DdlHandler(role -> role.defineType(it), context -> TypeStatements.define(it, context))
              .locking(it instanceof TypeChange.AddLabel ? null : ACCESS_EXCLUSIVE);
      case Ddl.DefineTrigger(var it) ->
          new DdlHandler(role -> role.defineTrigger(it), context -> Triggers.define(it, context))
              .locking(it instanceof TriggerChange.Create ? SHARE_ROW_EXCLUSIVE : ACCESS_EXCLUSIVE)
              .waitingFor(it instanceof TriggerChange.Drop ? List.of() : List.of(it.table()));
      // EventTriggers checks the superuser and the owner of each trigger.
      case Ddl.DefineEventTrigger(var it) ->
          new DdlHandler(ITEM_BY_ITEM, context -> EventTriggers.define(it, context));
      case Ddl.DefinePolicy(var it) ->
          new DdlHandler(
              role -> role.ownRelation(it.table()), context -> Policies.define(it, context));
      case Ddl.DefineStatistics(var it) ->
          new DdlHandler(ITEM_BY_ITEM, context -> StatisticsDeclarations.define(it, context))
              .locking(SHARE_UPDATE_EXCLUSIVE);
      // Routines checks each routine that the statement names.
      case Ddl.DefineRoutine(var it) ->
          new DdlHandler(
              ITEM_BY_ITEM,
              context ->
                  Routines.define(it, context, authority(context), executor.routines()::setting));
      // The privileges depend on what is installed.
      case Ddl.DefineExtension(var it) ->
          new DdlHandler(ITEM_BY_ITEM, context -> Extensions.define(it, context));
      case Ddl.DefinePublication(var it) ->
          new DdlHandler(
                  role -> role.publications().check(it),
                  context -> Publications.define(it, context))
              .locking(SHARE_UPDATE_EXCLUSIVE);
      case Ddl.InvalidateConstraints it ->
          new DdlHandler(
                  role -> role.updateCatalog(it.table()),
                  context -> ConstraintInvalidation.invalidate(it.oids(), context))
              .locking(SHARE_UPDATE_EXCLUSIVE);
      case Ddl.Comment it ->
          new DdlHandler(role -> role.comment(it), context -> Comments.comment(it, context))
              .locking(SHARE_UPDATE_EXCLUSIVE);
      case Ddl.ConfigureZone it ->
          new DdlHandler(role -> role.configureZone(it), context -> configureZone(it, context))
              .locking(null);
      case Ddl.SetPostgresVersion it ->
          new DdlHandler(
                  role -> role.superuser("show or change cluster settings"),
                  context -> PostgresVersionChange.set(it, context))
              .locking(null)
              .standalone(true)
              .audited(Kind.ADMIN);
      case Ddl.AlterSettings it ->
          new DdlHandler(
                  role -> role.alterSettings(it),
                  context -> DefaultSettings.alter(it, context, this::currentSetting))
              .audited(auditOf(it.kind()));
      case Ddl.CreateRole it ->
          new DdlHandler(
                  role -> role.roles().create(it.name(), it.options()),
                  context -> Roles.create(it, context, this::verifier))
              .addingMembers(!it.options().memberOf().isEmpty())
              .audited(Kind.ROLE);
      case Ddl.AlterRole it ->
          new DdlHandler(
                  role -> role.roles().alter(it),
                  context -> Roles.alter(it, context, this::verifier))
              .addingMembers(
                  !it.options().members().isEmpty()
                      || !it.options().administrators().isEmpty()
                      || !it.options().memberOf().isEmpty())
              .audited(Kind.ROLE);
      case Ddl.GrantRole it ->
          new DdlHandler(
                  role -> role.roles().administer(it), context -> Memberships.change(it, context))
              .addingMembers(true)
              .audited(Kind.ROLE);
      case Ddl.Grant it ->
          new DdlHandler(
                  role -> role.grant(it), context -> Grants.grant(it, context, authority(context)))
              .locking(null)
              .audited(Kind.PRIVILEGE);
      case Ddl.GrantByDefault it ->
          new DdlHandler(
                  role -> role.roles().changeDefaults(it.roles()),
                  context -> DefaultGrants.alter(it, context))
              .locking(null)
              .audited(Kind.PRIVILEGE);
      case Ddl.Owned it ->
          new DdlHandler(role -> role.roles().owned(it), context -> Drops.owned(it, context))
              .audited(Kind.PRIVILEGE);
    };
  }

  private static DdlHandler createTable(Ddl.CreateTable create) {
    var partitionOf = create.partitions().of();
    return new DdlHandler(
            role -> role.create(create.name(), create.temporary()),
            context ->
                !create.partitions().parents().isEmpty()
                    ? Parents.create(create, context)
                    : create.partitions().equals(PartitionClauses.NONE)
                        ? TableDefinition.create(ColumnTypes.resolved(create, context), context)
                        : PartitionedTables.create(create, context))
        .waitingFor(
            create.ifNotExists()
                ? List.of()
                : partitionOf == null
                    ? create.partitions().parents()
                    : List.of(partitionOf.parent()));
  }

  /// Creates the empty table. [DdlRows] fills it afterwards.
  private SchemaChange createTableAs(
      Ddl.CreateTableAs create, Arguments arguments, DdlContext context) {
    PlannedStatement query = planned(create.query(), create.querySql(), arguments);
    executor.requireRights(query);
    if (create.materializedView() && Views.readsTemporary(create.querySql(), context)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "materialized views must not use temporary tables or views");
    }
    return TableDefinition.create(
        create, Views.named(create.columns(), names(query)), query.declaredTypes(), context);
  }

  private SchemaChange createView(Ddl.CreateView create, Arguments arguments, DdlContext context) {
    PlannedStatement query = planned(create.query(), create.querySql(), arguments);
    return Views.createView(create, names(query), DdlValues.storable(query.types()), context);
  }

  private DdlHandler reindex(Ddl.Reindex reindex) {
    return new DdlHandler(
            role -> role.reindex(reindex),
            context -> Reindexing.reindex(reindex, status.inBlock(), context))
        .waitingFor(
            switch (reindex.scope()) {
              case TABLE, INDEX -> List.of(Objects.requireNonNull(reindex.name()));
              case SCHEMA, DATABASE, SYSTEM -> List.of();
            })
        .concurrently(reindex.concurrently())
        .standalone(reindex.concurrently());
  }

  private static DdlHandler alter(Ddl.Alter alter) {
    LockMode mode =
        alter.kind() == ObjectKind.INDEX
            ? SHARE_UPDATE_EXCLUSIVE
            : alter.actions().stream()
                .map(DdlDispatcher::lockMode)
                .reduce(SHARE_UPDATE_EXCLUSIVE, LockMode::with);
    return new DdlHandler(
            role -> role.alter(alter),
            context -> TableAlterations.alter(ColumnTypes.resolved(alter, context), context))
        .locking(mode)
        .waitingFor(isRelation(alter.kind()) ? List.of(alter.name()) : List.of())
        .concurrently(
            Each.all(
                alter.actions(),
                it -> it instanceof AlterAction.DetachPartition detach && detach.concurrently()))
        .audited(alter.splits() ? Kind.ADMIN : auditOf(alter.kind()));
  }

  private static LockMode lockMode(AlterAction action) {
    return switch (action) {
      case AlterAction.Declare(Declaration.Parameters it)
          when it.options().containsKey(StorageParameter.TENANT_GROUP) ->
          ACCESS_EXCLUSIVE;
      // A writer must know whether it has to revoke copies of the table.
      case AlterAction.Declare(Declaration.Parameters it)
          when it.options().containsKey(StorageParameter.LOCAL_READS) ->
          SHARE_ROW_EXCLUSIVE;
      case AlterAction.ValidateConstraint _,
          AlterAction.AttachPartition _,
          AlterAction.Declare _,
          AlterAction.Ignored _ ->
          SHARE_UPDATE_EXCLUSIVE;
      case AlterAction.DetachPartition it when it.finalizes() -> SHARE_UPDATE_EXCLUSIVE;
      case AlterAction.SetTriggerMode _,
          AlterAction.AddConstraint(Ddl.TableConstraint.Reference _, _) ->
          SHARE_ROW_EXCLUSIVE;
      default -> ACCESS_EXCLUSIVE;
    };
  }

  private static boolean isRelation(ObjectKind kind) {
    return switch (kind) {
      case TABLE, VIEW, MATERIALIZED_VIEW, INDEX, SEQUENCE -> true;
      case SCHEMA, DATABASE, ROLE -> false;
    };
  }

  private static Kind auditOf(ObjectKind kind) {
    return kind == ObjectKind.ROLE ? Kind.ROLE : Kind.DDL;
  }

  private SchemaChange configureZone(Ddl.ConfigureZone zone, DdlContext context) {
    return ZoneChanges.configure(zone, context, ranges::localities);
  }

  private static GrantAuthority authority(DdlContext context) {
    return Authorizer.grantAuthority(context.rights());
  }

  private SchemaChange createDatabase(Ddl.CreateDatabase create, DdlContext context) {
    if (status.inBlock()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, "CREATE DATABASE cannot run inside a transaction block");
    }
    return Databases.create(create, context);
  }

  private String currentSetting(String name) {
    return executor.routines().setting(name, List.of()).value();
  }

  private String verifier(String password) {
    byte[] salt = new byte[Passwords.SALT_BYTES];
    random.nextBytes(salt);
    return Passwords.verifier(
        password, salt, Integer.parseInt(currentSetting(SettingDefinition.SCRAM_ITERATIONS)));
  }

  private PlannedStatement planned(Statement.Query query, String sql, Arguments arguments) {
    return executor
        .plans()
        .toDefine(new ParsedStatement(query, sql, 0, 0, List.of()), arguments.types());
  }

  private static List<String> names(PlannedStatement query) {
    return query.columns().stream().map(Column::name).toList();
  }
}
