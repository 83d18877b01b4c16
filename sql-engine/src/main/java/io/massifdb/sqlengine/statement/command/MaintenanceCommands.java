package io.massifdb.sqlengine.statement.command;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.statement.MaintenanceTargets;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.statement.ddl.DdlContexts;
import io.massifdb.sqlengine.statement.ddl.DdlRunner;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlIdentifier;

/// ANALYZE, VACUUM, CHECK TABLE, and the upkeep commands that only check their targets.
public final class MaintenanceCommands {
  private final Supplier<AnalyzeCommand> analyses;
  private final Function<Utility.CheckTable, CheckTableCommand> checks;
  private final ResultSink results;
  private final TextRows rows;
  private final BlockStatus status;
  private final DdlContexts contexts;
  private final DdlRunner ddl;

  public MaintenanceCommands(
      Supplier<AnalyzeCommand> analyses,
      Function<Utility.CheckTable, CheckTableCommand> checks,
      ResultSink results,
      TextRows rows,
      BlockStatus status,
      DdlContexts contexts,
      DdlRunner ddl) {
    this.analyses = analyses;
    this.checks = checks;
    this.results = results;
    this.rows = rows;
    this.status = status;
    this.contexts = contexts;
    this.ddl = ddl;
  }

  public void analyze(Utility.Analyze analyze) {
    status.ensure();
    analyses.get().run(analyze, results);
  }

  public void checkTable(Utility.CheckTable statement, boolean describeRows) {
    status.ensure();
    CheckTableCommand command = checks.apply(statement);
    rows.describe(CheckTableCommand.columns(), describeRows);
    results.release(); // there may be more problems than fit in memory
    command.run(rows::row);
  }

  public void upkeep(Utility.Upkeep upkeep) {
    if (!upkeep.tables().isEmpty()) {
      DdlContext context = contexts.current();
      upkeep.tables().forEach(name -> checkRights(upkeep, name, context));
      MaintenanceTargets.check(upkeep, context);
    }
    String index = upkeep.index();
    if (index != null) {
      ddl.markClustered(upkeep.tables().getFirst(), index);
    }
  }

  private void checkRights(Utility.Upkeep upkeep, SqlIdentifier name, DdlContext context) {
    if (context.findRelation(name).orElse(null) instanceof TableDescriptor table) {
      if (upkeep.command().equals("CLUSTER")) {
        context.requireMaintenance(table);
      } else if (!Authorizer.mayAnalyze(context.rights(), table)) {
        results.notice("WARNING", "01000", Authorizer.skipping(table, true));
      }
    }
  }
}
