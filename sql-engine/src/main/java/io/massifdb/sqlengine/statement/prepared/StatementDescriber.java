package io.massifdb.sqlengine.statement.prepared;

import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.TransactionOpener;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlengine.statement.command.CheckTableCommand;
import io.massifdb.sqlengine.statement.command.ClusterSettingCommands;
import io.massifdb.sqlengine.statement.command.SettingCommands;
import io.massifdb.sqlengine.statement.explain.Explainer;
import io.massifdb.sqlengine.statement.job.BackupStatements;
import io.massifdb.sqlengine.statement.job.ShowJobsCommand;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the columns of a prepared statement's result, and answers Describe. */
public final class StatementDescriber {
  private final ResultSink results;
  private final TransactionOpener opener;
  private final SessionPlans plans;
  private final Map<String, PreparedStatement> statements;
  private final Portals portals;
  private final BackupStatements backups;

  public StatementDescriber(
      ResultSink results,
      TransactionOpener opener,
      SessionPlans plans,
      Map<String, PreparedStatement> statements,
      Portals portals,
      BackupStatements backups) {
    this.backups = backups;
    this.results = results;
    this.opener = opener;
    this.plans = plans;
    this.statements = statements;
    this.portals = portals;
  }

  /** RowDescription or NoData of a prepared statement. */
  public void describe(PreparedStatement statement, short[] formats) {
    List<Column> columns = opener.withoutBeginning(() -> columns(statement));
    ParsedStatement parsed = statement.parsed();
    boolean query = parsed != null && parsed.statement() instanceof Statement.Query;
    if (columns.isEmpty() && !query) {
      results.noData();
    } else {
      results.rowDescription(ResultEncoder.withFormats(columns, formats));
    }
  }

  /** Columns of the statement's result; empty when it gives no rows. */
  public List<Column> columns(PreparedStatement statement) {
    ParsedStatement parsed = statement.parsed();
    if (parsed == null) {
      return List.of();
    }
    if (parsed.statement() instanceof Utility.Call call) {
      ParsedStatement query = CallCommand.query(call, parsed);
      opener.begin(query);
      return CallCommand.columns(plans.ofTree(query, new ArrayList<>(statement.parameterTypes())));
    }
    if (!(parsed.statement() instanceof Statement.Planned)) {
      return columnsOfCommand(parsed.statement());
    }
    opener.begin(parsed);
    return plans.withoutLocks(() -> plans.of(statement, parsed).columns());
  }

  /** Result columns of a command for Describe; empty when it gives no rows. */
  private List<Column> columnsOfCommand(Statement statement) {
    return switch (statement) {
      case Utility.Show(String name) when name.equals("jobs") -> ShowJobsCommand.columns();
      case Utility.Show(String name) -> SettingCommands.columns(name);
      case JobStatement job -> backups.columns(job);
      case Utility.ClusterSettingStatement.Show show -> ClusterSettingCommands.columns(show);
      case Utility.CheckTable _ -> CheckTableCommand.columns();
      case Utility.Explain explain -> List.of(Explainer.column(explain));
      case Utility.Execute execute -> {
        PreparedStatement prepared = statements.get(execute.name());
        yield prepared == null ? List.of() : columns(prepared);
      }
      case Utility.Fetch fetch -> {
        Portal portal = portals.find(fetch.cursor());
        yield portal == null || fetch.move()
            ? List.of()
            : portal.knownColumns() == null
                ? columns(portal.statement())
                : Objects.requireNonNull(portal.knownColumns());
      }
      default -> List.of();
    };
  }
}
