package io.massifdb.sqlengine.session;

import io.massifdb.ddl.statement.UpkeepTargets;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.constraint.CheckTableCommand;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.schemachange.DdlContexts;
import io.massifdb.sqlengine.statistics.AnalyzeCommand;
import io.massifdb.sqlengine.transaction.Attempts;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.Statement;

/** ANALYZE, VACUUM, CHECK TABLE, and the upkeep commands that only check their targets. */
final class MaintenanceCommands {
  private final SessionContext session;
  private final SqlServices services;
  private final MessageWriter writer;
  private final TextRows rows;
  private final SessionTransaction transaction;
  private final Attempts attempts;
  private final SessionResources resources;
  private final PlanExecutor executor;
  private final DdlContexts contexts;

  MaintenanceCommands(
      SessionContext session,
      SqlServices services,
      MessageWriter writer,
      TextRows rows,
      SessionTransaction transaction,
      Attempts attempts,
      SessionResources resources,
      PlanExecutor executor,
      DdlContexts contexts) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.rows = rows;
    this.transaction = transaction;
    this.attempts = attempts;
    this.resources = resources;
    this.executor = executor;
    this.contexts = contexts;
  }

  void analyze(Statement.Analyze analyze) {
    transaction.ensure();
    new AnalyzeCommand(session, services, transaction).run(analyze, writer);
    writer.commandComplete(analyze.vacuum() ? "VACUUM" : "ANALYZE");
  }

  void checkTable(Statement.CheckTable statement, boolean describeRows) {
    transaction.ensure();
    CheckTableCommand command =
        new CheckTableCommand(
            session, services, transaction, attempts, resources, executor, statement);
    rows.describe(CheckTableCommand.columns(), describeRows);
    writer.release(); // there may be more problems than fit in memory
    command.run(rows::row);
    writer.commandComplete("CHECK TABLE");
  }

  void upkeep(Statement.Upkeep upkeep) {
    if (!upkeep.tables().isEmpty()) {
      UpkeepTargets.check(upkeep, contexts.current());
    }
    writer.commandComplete(upkeep.command());
  }
}
