package io.massifdb.sqlengine.session;

import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.DeferredChecks;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.PortalRunner;
import io.massifdb.sqlengine.execution.TransactionOpener;
import io.massifdb.sqlengine.execution.bulk.BulkLoads;
import io.massifdb.sqlengine.execution.history.SessionPast;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.nested.SqlLanguage;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.execution.plan.Speculations;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.execution.retry.StatementRetries;
import io.massifdb.sqlengine.execution.retry.TransactionRepeats;
import io.massifdb.sqlengine.session.dispatch.CommandRunner;
import io.massifdb.sqlengine.session.dispatch.DiscardCommand;
import io.massifdb.sqlengine.session.dispatch.ExplainCommand;
import io.massifdb.sqlengine.session.dispatch.NestedCommands;
import io.massifdb.sqlengine.session.dispatch.PreparedCommands;
import io.massifdb.sqlengine.session.dispatch.StatementRunner;
import io.massifdb.sqlengine.session.protocol.CopySubprotocol;
import io.massifdb.sqlengine.session.protocol.ExtendedQueries;
import io.massifdb.sqlengine.session.protocol.SimpleQueries;
import io.massifdb.sqlengine.session.resources.CarriedSettings;
import io.massifdb.sqlengine.session.resources.SessionResources;
import io.massifdb.sqlengine.session.resources.StateReports;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.activity.ShownActivity;
import io.massifdb.sqlengine.state.authorization.ErrorDetails;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.Timeouts;
import io.massifdb.sqlengine.statement.command.AnalyzeCommand;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlengine.statement.command.CheckTableCommand;
import io.massifdb.sqlengine.statement.command.ClusterSettingCommands;
import io.massifdb.sqlengine.statement.command.MaintenanceCommands;
import io.massifdb.sqlengine.statement.command.SettingCommands;
import io.massifdb.sqlengine.statement.commit.SessionCommit;
import io.massifdb.sqlengine.statement.commit.TableLocks;
import io.massifdb.sqlengine.statement.commit.TransactionCommands;
import io.massifdb.sqlengine.statement.commit.TwoPhaseCommands;
import io.massifdb.sqlengine.statement.copy.CopyRunner;
import io.massifdb.sqlengine.statement.cursor.CursorCommands;
import io.massifdb.sqlengine.statement.cursor.RoutineCursors;
import io.massifdb.sqlengine.statement.ddl.DatabaseUse;
import io.massifdb.sqlengine.statement.ddl.DdlCommit;
import io.massifdb.sqlengine.statement.ddl.DdlContexts;
import io.massifdb.sqlengine.statement.ddl.DdlDispatcher;
import io.massifdb.sqlengine.statement.ddl.DdlRows;
import io.massifdb.sqlengine.statement.ddl.DdlRunner;
import io.massifdb.sqlengine.statement.ddl.LargeObjectOwners;
import io.massifdb.sqlengine.statement.ddl.SessionJobTransaction;
import io.massifdb.sqlengine.statement.ddl.TemporaryTables;
import io.massifdb.sqlengine.statement.ddl.rows.DdlJournal;
import io.massifdb.sqlengine.statement.job.JobCommands;
import io.massifdb.sqlengine.statement.job.ShowJobsCommand;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.statement.lifecycle.StatementListeners;
import io.massifdb.sqlengine.statement.lifecycle.StatementWatch;
import io.massifdb.sqlengine.statement.plpgsql.PlPgSql;
import io.massifdb.sqlengine.statement.prepared.StatementPreparer;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import io.massifdb.sqlengine.statement.ttl.ExpiredRows;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.DrawnValues;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.LinkedHashMap;
import java.util.Map;

/// Builds and connects the components of a session. Those that [Session] calls are fields.
final class SessionWiring {
  final Portals portals = new Portals();
  final TransactionRepeats repeats;
  final SessionAdmission admission;
  final Attempts attempts;
  final Timeouts timeouts;
  final SessionResources resources;
  final StateReports reports;
  final TemporaryTables temporary;
  final CopySubprotocol copy;
  final SimpleQueries simple;
  final ExtendedQueries extended;
  final StatementLifecycle lifecycle;
  final ReplicaWrites replicaWrites;
  final Speculations speculations;
  private final SessionCommit commit;
  private final SqlServices services;
  private final MessageWriter writer;
  private final SessionContext session;
  private final SessionTransaction transaction;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final PlanExecutor executor;

  SessionWiring(SqlServices services, MessageWriter writer, int processId, SessionOpening opening) {
    this.services = services;
    this.writer = writer;
    session = opening.context();
    transaction = opening.transaction();
    status = transaction.status();
    kv = transaction.kv();
    schema = transaction.schema();
    locks = transaction.locks();
    SessionSettings settings = session.settings();
    Interruption interruption = session.interruption();
    long databaseId = session.databaseId();
    Map<String, PreparedStatement> statements = new LinkedHashMap<>();

    // The statement lifecycle.
    repeats =
        new TransactionRepeats(
            writer,
            transaction,
            portals,
            statements,
            new SessionMemory(services.memory(), () -> Long.MAX_VALUE),
            () -> services.version().isActive(FormatFeature.REPEATED_COMMITS));
    admission =
        new SessionAdmission(services.admission(), interruption, transaction.shown().waits());
    attempts =
        new Attempts(
            services.catalog(),
            services.backends(),
            services.metrics(),
            services.clock(),
            services.random(),
            writer,
            transaction,
            portals,
            interruption,
            this::commitImplicit,
            error ->
                StatementErrors.naming(
                    this::databaseName, ErrorDetails.visible(error, session.user()::rights)),
            repeats,
            session.user());
    timeouts = new Timeouts(settings);
    settings.showCluster(services.settings());
    resources =
        new SessionResources(
            session, services, writer, transaction, processId, statements, portals);
    lifecycle = lifecycle(processId, opening.activity());

    // Queries and DML.
    executor = executor();
    var carried =
        new CarriedSettings(
            session.settings(), session.user(), transaction.status(), resources.sequences());
    reports =
        new StateReports(session, transaction, resources, carried, services.catalog(), writer);
    resources.routines().spoolBy(executor::spool);
    resources.connect(
        new SessionPast(session, services.history(), executor, resources::transactionIds));
    var opener = new TransactionOpener(transaction, executor);
    speculations = new Speculations(session, services.plans(), services.clock(), status);
    var portalRunner =
        new PortalRunner(writer, status, kv, schema, attempts, opener, executor, speculations);
    var preparer =
        new StatementPreparer(services.catalog(), databaseId, lifecycle, opener, executor.plans());

    var cursors =
        new CursorCommands(
            services.memory(),
            services.spill(),
            services.clock(),
            writer,
            status,
            kv,
            schema,
            transaction.deferred(),
            portals,
            preparer,
            executor);

    // DDL and the commit.
    var contexts =
        new DdlContexts(
            session,
            services.catalog(),
            services.planner(),
            services.version(),
            status,
            schema,
            executor.internal(),
            resources.sequences());
    var ddl = ddlRunner(contexts);
    var deferred = new DeferredChecks(executor.internal(), transaction, session);
    temporary =
        new TemporaryTables(
            session,
            services.transactions(),
            services.catalog(),
            services.planner(),
            services.spill(),
            kv,
            schema,
            locks,
            executor.internal(),
            contexts);
    commit =
        new SessionCommit(
            session,
            services.catalog(),
            services.backends(),
            transaction,
            admission::commitBegins,
            cursors,
            temporary,
            deferred,
            new DdlCommit(
                session,
                services.transactions(),
                services.catalog(),
                services.planner(),
                services.usage(),
                services.sequences(),
                services.version(),
                services.spill(),
                services.jobs(),
                transaction,
                executor),
            resources.notifications());

    // Commands.
    var rows = new TextRows(writer);
    var copyRunner =
        new CopyRunner(
            session,
            writer,
            status,
            transaction.characteristics(),
            schema,
            executor,
            services.version());
    replicaWrites =
        new ReplicaWrites(
            session, services.catalog(), transaction, executor, lifecycle, copyRunner);
    var commands =
        new CommandRunner(
            writer,
            status,
            kv,
            transaction.audit(),
            resources,
            executor.repeats(),
            carried,
            contexts,
            ddl,
            preparer,
            new TransactionCommands(
                writer,
                transaction,
                settings,
                opener,
                commit,
                portals,
                cursors,
                deferred,
                new TableLocks(session, kv, schema, locks, executor),
                resources.snapshots()),
            new TwoPhaseCommands(
                session,
                services.prepared(),
                services.catalog(),
                services.clock(),
                writer,
                transaction,
                deferred,
                portals),
            new SettingCommands(
                rows,
                status,
                transaction.characteristics(),
                settings,
                session.user(),
                resources.tokens()),
            new PreparedCommands(
                session,
                services.catalog(),
                writer,
                rows,
                status,
                transaction.characteristics(),
                kv,
                schema,
                statements,
                resources.state(),
                preparer,
                executor,
                portalRunner),
            cursors,
            maintenance(rows, contexts, ddl),
            new ExplainCommand(
                services.planner(), services.clock(), rows, status, attempts, executor, commit),
            new DiscardCommand(session, status, resources, statements, portals, commit, temporary),
            new ClusterSettingCommands(
                services.version(),
                services.settings(),
                services.storedSettings(),
                session.settings()::postgresVersion,
                writer,
                rows,
                status),
            new ShowJobsCommand(services.jobs(), rows, session.user()),
            new JobCommands(
                session,
                services.jobs(),
                services.backups(),
                writer,
                status,
                transaction.characteristics(),
                schema,
                executor,
                new SessionJobTransaction(transaction, executor, contexts, ddl, commit::commit)),
            new CallCommand(writer, status, executor, resources::nested),
            copyRunner);

    // The protocol.
    var runner =
        new StatementRunner(writer, status, schema, opener, executor, portalRunner, commands);
    var nested =
        new NestedStatements(
            writer,
            transaction,
            executor,
            attempts,
            new NestedCommands(
                commands, transaction, commit, cursors, portals, writer, session.user()));
    var routineCursors =
        new RoutineCursors(
            kv,
            schema,
            transaction.nesting(),
            transaction.deferred(),
            portals,
            cursors,
            nested,
            services::nowMicros);
    resources.routines().register(RoutineBody.SQL, new SqlLanguage(nested, executor));
    resources.connect(
        nested,
        new PlPgSql(
            session,
            writer,
            status,
            kv,
            schema,
            transaction.savepoints(),
            executor,
            nested,
            routineCursors,
            services.clock()));
    copy =
        new CopySubprotocol(
            commit,
            writer,
            status,
            copyRunner,
            lifecycle,
            interruption,
            attempts,
            opening.activity());
    simple =
        new SimpleQueries(writer, status, runner, lifecycle, executor, copy, portals, settings);
    extended =
        new ExtendedQueries(
            services.clock(),
            writer,
            transaction,
            runner,
            preparer,
            executor,
            lifecycle,
            copy,
            repeats,
            statements,
            portals,
            resources.sequences(),
            resources.state());
  }

  private StatementLifecycle lifecycle(int processId, ShownActivity activity) {
    var watch =
        new StatementWatch(
            session.statement(),
            new StatementListeners(
                services.catalog(),
                services.metrics(),
                services.telemetry(),
                session,
                status,
                transaction.shown(),
                resources.statistics(),
                attempts::isUndecided,
                processId),
            writer,
            services.clock());
    attempts.onRetry(watch::retried);
    var built =
        new StatementLifecycle(
            resources.sequences(),
            services.catalog(),
            services.clock(),
            writer,
            transaction,
            session.interruption(),
            attempts,
            activity,
            timeouts,
            resources.tokens(),
            repeats,
            watch);

    locks
        .client()
        .connect(
            session.databaseId(),
            session.interruption(),
            () -> {
              var _ = services.backends().local().terminate(processId);
            },
            built::showWait,
            services.clock());
    return built;
  }

  private PlanExecutor executor() {
    return new PlanExecutor(
        session,
        services.catalog(),
        services.transactions(),
        services.history(),
        services.planner(),
        () -> transaction.drawn().draw(DrawnValues.Kind.ROW_ID, services.rowIds()::next),
        services.memory(),
        services.flows(),
        transaction,
        resources,
        new SessionPlans(
            session,
            services.planner(),
            services.plans(),
            services.flows(),
            services.settings(),
            services.clock(),
            kv,
            schema,
            locks,
            resources::evaluation),
        new BulkLoads(
            session,
            services.transactions(),
            services.catalog(),
            services.ranges(),
            services.spill(),
            kv,
            schema,
            locks),
        new StatementRetries(
            kv, transaction.nesting(), transaction.deferred(), transaction.drawn(), attempts));
  }

  private DdlRunner ddlRunner(DdlContexts contexts) {
    var journal = new DdlJournal(schema, executor.journal(), writer);
    return new DdlRunner(
        session,
        services.backups(),
        resources.subscriptions(),
        services.planner(),
        services.ranges(),
        writer,
        transaction,
        attempts,
        executor,
        contexts,
        new DdlDispatcher(status, executor, services.ranges(), services.random()),
        journal,
        new DdlRows(
            services.catalog(), services.planner(), kv, schema, executor, contexts, journal),
        new DatabaseUse(
            services.backends(),
            services.prepared(),
            services.clock(),
            session.interruption()::check),
        new LargeObjectOwners(services.history(), kv));
  }

  private MaintenanceCommands maintenance(TextRows rows, DdlContexts contexts, DdlRunner ddl) {
    return new MaintenanceCommands(
        () ->
            new AnalyzeCommand(
                session,
                services.planner(),
                services.statistics(),
                services.sampler(),
                services.vectors(),
                services.usage(),
                status,
                schema,
                locks),
        check ->
            new CheckTableCommand(
                session,
                services.transactions(),
                services.planner(),
                services.plans(),
                services.rowIds(),
                services.spill(),
                status,
                kv,
                schema,
                locks,
                attempts,
                executor,
                check),
        writer,
        rows,
        status,
        contexts,
        ddl);
  }

  private String databaseName() {
    return services
        .catalog()
        .latest()
        .database(session.databaseId())
        .map(it -> it.name())
        .orElse("name");
  }

  /// Only the session of a TTL's job needs this.
  ExpiredRows expiredRows() {
    return new ExpiredRows(
        session, transaction, executor, lifecycle, services.planner(), services.subscriptions());
  }

  /// Forwards to the commit, which is built after [Attempts] because its components need that.
  private void commitImplicit() {
    commit.commitImplicit();
  }
}
