package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.session.resources.SessionResources;
import io.massifdb.sqlengine.state.notification.NotificationRequests;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlengine.statement.command.ClusterSettingCommands;
import io.massifdb.sqlengine.statement.command.MaintenanceCommands;
import io.massifdb.sqlengine.statement.command.SettingCommands;
import io.massifdb.sqlengine.statement.commit.TransactionCommands;
import io.massifdb.sqlengine.statement.copy.CopyRunner;
import io.massifdb.sqlengine.statement.cursor.CursorCommands;
import io.massifdb.sqlengine.statement.ddl.DdlContexts;
import io.massifdb.sqlengine.statement.job.JobCommands;
import io.massifdb.sqlengine.statement.job.ShowJobsCommand;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * Authorizes a statement that is neither a query, DML nor DDL, and hands it to the class that runs
 * it.
 */
public final class CommandRunner {
  private final ResultSink results;
  private final SessionTransaction transaction;
  private final SessionResources resources;
  private final DdlContexts contexts;
  private final TransactionCommands transactions;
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
      SessionTransaction transaction,
      SessionResources resources,
      DdlContexts contexts,
      TransactionCommands transactions,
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
    this.transaction = transaction;
    this.resources = resources;
    this.contexts = contexts;
    this.transactions = transactions;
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

  /**
   * @param describeRows no Describe message came before, so the command describes its rows itself
   */
  void run(ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    contexts.authorize(parsed.statement());
    switch (parsed.statement()) {
      case Utility.Begin begin -> transactions.begin(begin, parsed.asOf());
      case Utility.Commit(boolean chain) -> transactions.end(/* commit= */ true, chain);
      case Utility.Rollback(boolean chain) -> transactions.end(/* commit= */ false, chain);
      case Utility.Savepoint(String name) -> transactions.savepoint(name);
      case Utility.Release(String name) -> transactions.release(name);
      case Utility.RollbackTo(String name) -> transactions.rollbackTo(name);
      case Utility.SetTransaction set -> transactions.setTransaction(set, parsed.asOf());
      case Utility.SetConstraints(var names, boolean deferred) ->
          transactions.setConstraints(names, deferred);
      case Utility.LockTable lock -> transactions.lockTable(lock);
      case Utility.SetVariable set -> {
        clusterSettings.warnIfNamed(set.name());
        settings.set(set);
      }
      case Utility.Reset(String name) -> settings.reset(name);
      case Utility.Show(String name) when name.equals("jobs") -> showJobs.run(describeRows);
      case Utility.Show(String name) -> settings.show(name, describeRows);
      case Utility.ClusterSettingStatement setting -> clusterSettings.run(setting, describeRows);
      case Utility.Discard(String what) -> discard.run(what);
      case Utility.Explain statement
          when statement.statement() instanceof Utility.Execute execute ->
          explain.run(statement, prepared.bind(execute), describeRows);
      case Utility.Explain statement -> explain.run(statement, parsed, arguments, describeRows);
      case Utility.Prepare prepare -> prepared.prepare(prepare, parsed.sql());
      case Utility.Execute execute -> {
        ParsedStatement command = prepared.execute(execute, arguments, describeRows);
        if (command != null) {
          run(command, arguments, describeRows);
        }
      }
      case Utility.Deallocate(String name) -> prepared.deallocate(name);
      case Utility.DeclareCursor cursor -> {
        arguments.requireFor(parsed);
        cursors.declare(cursor, arguments);
      }
      case Utility.Fetch fetch -> cursors.fetch(fetch, arguments, describeRows);
      case Utility.CloseCursor(String name) -> cursors.close(name);
      case Utility.Analyze analyze -> maintenance.analyze(analyze);
      case Utility.CheckTable check -> maintenance.checkTable(check, describeRows);
      case JobStatement job -> jobs.run(job, parsed, arguments, describeRows);
      case Utility.Call call -> calls.run(call, parsed, arguments, describeRows);
      case Utility.Do block -> resources.plPgSql().run(block);
      case Utility.Upkeep upkeep -> maintenance.upkeep(upkeep);
      case Utility.AlterLargeObject(long oid, SqlIdentifier owner) -> {
        transaction.ensure();
        transaction.open().beginStatement();
        resources.largeObjects().changeOwner(oid, contexts.current().roleName(owner));
        results.commandComplete("ALTER LARGE OBJECT");
      }
      case Utility.Listen(String channel) -> {
        resources.notifications().request(new NotificationRequests.Request.Listen(channel));
        results.commandComplete("LISTEN");
      }
      case Utility.Unlisten(String channel) -> {
        resources.notifications().request(new NotificationRequests.Request.Unlisten(channel));
        results.commandComplete("UNLISTEN");
      }
      case Utility.Notify(String channel, String payload) -> {
        resources.notifications().send(channel, payload);
        results.commandComplete("NOTIFY");
      }
      case Utility.Copy copy when !copy.from() -> copyRunner.out(copy);
      case Utility.Copy _ -> throw unsupported("COPY FROM STDIN in the extended query protocol");
      case Statement other -> throw unsupported(other.getClass().getSimpleName());
    }
  }

  private static SqlException unsupported(String what) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported yet");
  }
}
