package io.massifdb.sqlengine.session.dispatch;

import static io.massifdb.sqlengine.state.authorization.AccessRule.Unchecked.ANY_ROLE;
import static io.massifdb.sqlengine.state.authorization.AccessRule.Unchecked.ITEM_BY_ITEM;
import static io.massifdb.sqlengine.state.authorization.AccessRule.Unchecked.PRIVILEGES_OF_PLAN;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.retry.RepeatGuard;
import io.massifdb.sqlengine.session.resources.CarriedSettings;
import io.massifdb.sqlengine.session.resources.SessionResources;
import io.massifdb.sqlengine.state.audit.AuditEvent.Kind;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.state.authorization.AccessRule;
import io.massifdb.sqlengine.state.notification.NotificationRequests.Request;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlengine.statement.command.CheckTableCommand;
import io.massifdb.sqlengine.statement.command.ClusterSettingCommands;
import io.massifdb.sqlengine.statement.command.MaintenanceCommands;
import io.massifdb.sqlengine.statement.command.SettingCommands;
import io.massifdb.sqlengine.statement.commit.TransactionCommands;
import io.massifdb.sqlengine.statement.commit.TwoPhaseCommands;
import io.massifdb.sqlengine.statement.copy.CopyRunner;
import io.massifdb.sqlengine.statement.cursor.CursorCommands;
import io.massifdb.sqlengine.statement.ddl.DdlContexts;
import io.massifdb.sqlengine.statement.ddl.DdlRunner;
import io.massifdb.sqlengine.statement.explain.Explainer;
import io.massifdb.sqlengine.statement.job.JobCommands;
import io.massifdb.sqlengine.statement.job.ShowJobsCommand;
import io.massifdb.sqlengine.statement.prepared.StatementPreparer;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.Repetition;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.SubscriptionChange;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqlfrontend.tree.Utility.ClusterSettingStatement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs the statements that are neither queries nor DML. It gives each command its
/// [CommandHandler], and hands DDL to [DdlRunner].
public final class CommandRunner {
  private static final AccessRule CLUSTER_SETTINGS =
      role -> role.superuser("show or change cluster settings");

  private final ResultSink results;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final SessionAudit audit;
  private final SessionResources resources;
  private final RepeatGuard repeats;
  private final CarriedSettings carried;
  private final DdlContexts contexts;
  private final DdlRunner ddl;
  private final StatementPreparer preparer;
  private final TransactionCommands transactions;
  private final TwoPhaseCommands twoPhase;
  private final SettingCommands settings;
  private final PreparedCommands prepared;
  private final CursorCommands cursors;
  private final MaintenanceCommands maintenance;
  private final ExplainCommand explain;
  private final DiscardCommand discard;
  private final ClusterSettingCommands clusterSettings;
  private final ShowJobsCommand showJobs;
  private final JobCommands jobs;
  private final CallCommand calls;
  private final CopyRunner copyRunner;

  public CommandRunner(
      ResultSink results,
      BlockStatus status,
      KvTransaction kv,
      SessionAudit audit,
      SessionResources resources,
      RepeatGuard repeats,
      CarriedSettings carried,
      DdlContexts contexts,
      DdlRunner ddl,
      StatementPreparer preparer,
      TransactionCommands transactions,
      TwoPhaseCommands twoPhase,
      SettingCommands settings,
      PreparedCommands prepared,
      CursorCommands cursors,
      MaintenanceCommands maintenance,
      ExplainCommand explain,
      DiscardCommand discard,
      ClusterSettingCommands clusterSettings,
      ShowJobsCommand showJobs,
      JobCommands jobs,
      CallCommand calls,
      CopyRunner copyRunner) {
    this.results = results;
    this.status = status;
    this.kv = kv;
    this.audit = audit;
    this.resources = resources;
    this.repeats = repeats;
    this.carried = carried;
    this.contexts = contexts;
    this.ddl = ddl;
    this.preparer = preparer;
    this.transactions = transactions;
    this.twoPhase = twoPhase;
    this.settings = settings;
    this.prepared = prepared;
    this.cursors = cursors;
    this.maintenance = maintenance;
    this.explain = explain;
    this.discard = discard;
    this.clusterSettings = clusterSettings;
    this.showJobs = showJobs;
    this.jobs = jobs;
    this.calls = calls;
    this.copyRunner = copyRunner;
  }

  /// @param describeRows no Describe message came before, so the command describes its rows itself
  void run(ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    repeats.admit(parsed.statement());
    if (parsed.statement() instanceof Ddl statement
        && !(statement instanceof Ddl.CreateDatabase create && jobs.clones(create))) {
      Kind kind = ddl.handler(statement).audit();
      audit.run(parsed, kind, () -> ddl.run(statement, parsed, arguments));
    } else {
      CommandHandler handler = handler(parsed, arguments, describeRows);
      audit.run(parsed, handler.audit, () -> run(parsed.statement(), handler));
    }
  }

  private void run(Statement statement, CommandHandler handler) {
    contexts.authorize(statement, handler.rule);
    handler.action.run();
    if (!handler.sendsOwnTag) {
      results.commandComplete(statement.tag());
    }
  }

  /// Returns the columns of a statement's result; none if it gives no rows.
  List<Column> columns(PreparedStatement statement) {
    ParsedStatement parsed = statement.parsed();
    if (parsed == null) {
      return List.of();
    }
    if (parsed.statement() instanceof Statement.Planned) {
      return preparer.columns(statement);
    }
    var types = new Arguments(new ArrayList<>(statement.parameterTypes()), List.of(), new short[0]);
    return handler(parsed, types, false).columns.get();
  }

  /// Returns the command that an EXECUTE would run, and any other statement as it is.
  ParsedStatement executed(ParsedStatement parsed) {
    Set<String> seen = new HashSet<>();
    ParsedStatement command = parsed;
    while (command.statement() instanceof Utility.Execute it && seen.add(it.name())) {
      ParsedStatement named = prepared.find(it.name()).map(PreparedStatement::parsed).orElse(null);
      command = named == null || named.statement() instanceof Statement.Planned ? command : named;
    }
    return command;
  }

  /// Returns the command's name for the error if a routine may not run it, and else null.
  @Nullable String standaloneName(ParsedStatement parsed) {
    if (parsed.statement() instanceof Ddl statement) {
      return ddl.handler(statement).standaloneName(statement);
    }
    return handler(parsed, Arguments.NONE, false).standalone ? parsed.statement().tag() : null;
  }

  /// The switch has no default, so a new command does not compile until it has a handler.
  private CommandHandler handler(
      ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    return switch (parsed.statement()) {
      case Utility.Begin it -> forAnyRole(() -> transactions.begin(it, parsed.asOf()));
      case Utility.Commit it ->
          forAnyRole(() -> transactions.end(/* commit= */ true, it.chain())).sendingOwnTag();
      case Utility.Rollback it ->
          forAnyRole(() -> transactions.end(/* commit= */ false, it.chain())).sendingOwnTag();
      case Utility.PrepareTransaction it -> forAnyRole(() -> twoPhase.prepare(it)).sendingOwnTag();
      case Utility.FinishPrepared it -> new CommandHandler(ITEM_BY_ITEM, () -> twoPhase.finish(it));
      case Utility.Savepoint it -> forAnyRole(() -> transactions.savepoint(it.name()));
      case Utility.Release it -> forAnyRole(() -> transactions.release(it.name()));
      case Utility.RollbackTo it -> forAnyRole(() -> transactions.rollbackTo(it.name()));
      case Utility.SetTransaction it ->
          forAnyRole(() -> transactions.setTransaction(it, parsed.asOf()));
      case Utility.SetConstraints it ->
          forAnyRole(() -> transactions.setConstraints(it.names(), it.deferred()));
      case Utility.LockTable it ->
          new CommandHandler(role -> role.lock(it), () -> transactions.lockTable(it));
      case Utility.SetVariable it -> new CommandHandler(ITEM_BY_ITEM, () -> set(it));
      case Utility.Reset it -> forAnyRole(() -> settings.reset(it.name()));
      case Utility.Show it when it.name().equals("jobs") ->
          new CommandHandler(ITEM_BY_ITEM, () -> showJobs.run(describeRows))
              .returning(ShowJobsCommand::columns);
      case Utility.Show it ->
          new CommandHandler(ITEM_BY_ITEM, () -> settings.show(it.name(), describeRows))
              .returning(() -> SettingCommands.columns(it.name()));
      case ClusterSettingStatement.Set it ->
          new CommandHandler(CLUSTER_SETTINGS, () -> clusterSettings.set(it)).audited(Kind.ADMIN);
      case ClusterSettingStatement.Show it ->
          new CommandHandler(CLUSTER_SETTINGS, () -> clusterSettings.show(it, describeRows))
              .returning(() -> ClusterSettingCommands.columns(it));
      case Utility.Discard it ->
          forAnyRole(() -> discard.run(it.what()))
              .standalone(!Set.of("plans", "sequences").contains(it.what()));
      case Utility.Explain it ->
          new CommandHandler(PRIVILEGES_OF_PLAN, () -> explain(it, parsed, arguments, describeRows))
              .returning(() -> List.of(Explainer.column(it)));
      case Utility.Prepare it -> forAnyRole(() -> prepared.prepare(it, parsed.sql()));
      case Utility.Execute it ->
          new CommandHandler(PRIVILEGES_OF_PLAN, () -> execute(it, arguments, describeRows))
              .returning(() -> prepared.find(it.name()).map(this::columns).orElse(List.of()))
              .sendingOwnTag();
      case Utility.CreateTableAsExecute it ->
          new CommandHandler(PRIVILEGES_OF_PLAN, () -> createTableAs(it)).sendingOwnTag();
      case Utility.Deallocate it -> forAnyRole(() -> prepared.deallocate(it.name()));
      case Utility.DeclareCursor it ->
          new CommandHandler(PRIVILEGES_OF_PLAN, () -> cursors.declare(it, parsed, arguments));
      case Utility.Fetch it ->
          forAnyRole(() -> cursors.fetch(it, arguments, describeRows))
              .returning(() -> cursors.columns(it, this::columns))
              .sendingOwnTag();
      case Utility.CloseCursor it -> forAnyRole(() -> cursors.close(it.name()));
      case Utility.Analyze it ->
          new CommandHandler(ITEM_BY_ITEM, () -> maintenance.analyze(it)).standalone(it.vacuum());
      case Utility.CheckTable it ->
          new CommandHandler(
                  role -> it.tables().forEach(role::ownRelation),
                  () -> maintenance.checkTable(it, describeRows))
              .returning(CheckTableCommand::columns);
      case Utility.Upkeep it when it.command().equals("CHECKPOINT") ->
          new CommandHandler(role -> role.superuser("do CHECKPOINT"), () -> {});
      case Utility.Upkeep it ->
          forAnyRole(() -> maintenance.upkeep(it)).standalone(it.command().equals("VACUUM"));
      case Utility.Call it ->
          new CommandHandler(
                  PRIVILEGES_OF_PLAN, () -> calls.run(it, parsed, arguments, describeRows))
              .returning(
                  () -> CallCommand.columns(preparer.planArguments(it, parsed, arguments.types())));
      case Utility.Do it ->
          new CommandHandler(
              role -> role.useLanguage(it.language()), () -> resources.plPgSql().run(it));
      case Utility.AlterLargeObject it ->
          new CommandHandler(ITEM_BY_ITEM, () -> changeOwner(it)).audited(Kind.PRIVILEGE);
      case Utility.DefineSubscription(SubscriptionChange it) ->
          new CommandHandler(
                  role -> role.superuser("create or change subscriptions"),
                  () -> ddl.pauseTtls(resources.subscriptions().run(it, contexts.current())))
              .audited(Kind.DDL);
      case Utility.Listen it ->
          forAnyRole(() -> resources.notifications().request(new Request.Listen(it.channel())));
      case Utility.Unlisten it ->
          forAnyRole(() -> resources.notifications().request(new Request.Unlisten(it.channel())));
      case Utility.Notify it ->
          forAnyRole(() -> resources.notifications().send(it.channel(), it.payload()));
      case Utility.Copy it when it.from() ->
          unsupported(PRIVILEGES_OF_PLAN, "COPY FROM STDIN in the extended query protocol");
      case Utility.Copy it ->
          new CommandHandler(PRIVILEGES_OF_PLAN, () -> copyRunner.out(it)).sendingOwnTag();
      case JobStatement it ->
          new CommandHandler(
                  it instanceof JobStatement.ControlJob
                          || (it instanceof JobStatement.Restore restore && restore.isForOwners())
                      ? ITEM_BY_ITEM
                      : role -> role.superuser("do " + it.command()),
                  () -> jobs.run(it, parsed, arguments, describeRows))
              .returning(() -> jobs.columns(it))
              .audited(it.isShow() ? null : Kind.ADMIN)
              .standalone(!it.isShow())
              .sendingOwnTag();
      case Ddl.CreateDatabase it when jobs.clones(it) ->
          new CommandHandler(
                  ddl.handler(it).rule(), () -> jobs.cloneDatabase(it, parsed, arguments))
              .audited(Kind.DDL);
      // Only the EXECUTE of prepared DDL runs this handler.
      case Ddl it -> unsupported(ddl.handler(it).rule(), it.getClass().getSimpleName());
      case Statement.Planned it -> throw new AssertionError("not a command: " + it.tag());
    };
  }

  private static CommandHandler forAnyRole(Runnable action) {
    return new CommandHandler(ANY_ROLE, action);
  }

  private static CommandHandler unsupported(AccessRule rule, String what) {
    return new CommandHandler(
        rule,
        () -> {
          throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported yet");
        });
  }

  private void set(Utility.SetVariable set) {
    List<String> values = set.values();
    String value = values == null ? "" : String.join(",", values);
    switch (set.name()) {
      case Repetition.SETTING -> status.repetition().turn(value);
      case CarriedSettings.SETTING -> carried.adopt(value);
      default -> {
        clusterSettings.warnIfNamed(set.name());
        settings.set(set);
      }
    }
  }

  private void explain(
      Utility.Explain statement,
      ParsedStatement parsed,
      Arguments arguments,
      boolean describeRows) {
    if (statement.statement() instanceof Utility.Execute execute) {
      explain.run(statement, prepared.bind(execute), describeRows);
    } else {
      explain.run(statement, parsed, arguments, describeRows);
    }
  }

  private void execute(Utility.Execute execute, Arguments arguments, boolean describeRows) {
    ParsedStatement command = prepared.execute(execute, arguments, describeRows);
    if (command != null) {
      CommandHandler handler = handler(command, arguments, describeRows);
      audit.run(command, handler.audit, () -> run(command.statement(), handler));
    }
  }

  private void createTableAs(Utility.CreateTableAsExecute create) {
    Portal query = prepared.bind(create.execute());
    ParsedStatement parsed = query.statement().parsed();
    if (parsed == null || !(parsed.statement() instanceof Statement.Query)) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "prepared statement is not a SELECT");
    }
    String sql = create.head() + " " + parsed.sql() + (create.withData() ? "" : " WITH NO DATA");
    run(SqlParser.parseOne(sql), query.arguments(), false);
  }

  private void changeOwner(Utility.AlterLargeObject alter) {
    status.ensure();
    kv.open().statements().begin();
    resources.largeObjects().changeOwner(alter.oid(), contexts.current().roleName(alter.owner()));
  }
}
