package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.nested.Bindings;
import io.massifdb.sqlengine.execution.nested.NestedStatement;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.nested.Outcome;
import io.massifdb.sqlengine.execution.nested.RowSink;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the static and dynamic SQL statements of one call.
final class Statements {
  private final Frame frame;
  private final Expressions expressions;
  private final NestedStatements nested;

  record Ready(NestedStatement statement, Bindings bindings) {}

  Statements(Frame frame, Expressions expressions) {
    this.frame = frame;
    this.expressions = expressions;
    this.nested = frame.runtime.nested();
  }

  static SqlType rowType(List<Column> columns) {
    return SqlType.row(
        RowType.of(Each.map(columns, it -> new RowType.Field(it.name(), it.type()))));
  }

  /// The text of EXECUTE may hold any number of statements.
  private List<Ready> ready(Command.Query query) {
    if (!query.dynamic()) {
      return List.of(
          new Ready(frame.body.prepared(query.sql()).statement, frame.bindings(query.sql())));
    }
    String text =
        (String)
            expressions.required(
                query.sql(), SqlType.TEXT, "query string argument of EXECUTE is null");
    Bindings bindings = frame.bindings(query.sql(), Each.map(query.using(), expressions::evaluate));
    return Each.map(
        SqlParser.parse(nested.asMeant(text)), it -> new Ready(nested.prepare(it), bindings));
  }

  /// The one statement of a loop, a cursor or RETURN QUERY.
  Ready single(Command.Query query) {
    List<Ready> all = ready(query);
    if (all.size() != 1) {
      throw new SqlException(
          SqlState.INVALID_CURSOR_DEFINITION, "cannot open multi-query plan as cursor");
    }
    Ready ready = all.getFirst();
    Statement statement = ready.statement().parsed().statement();
    if (statement instanceof Statement.Planned
        ? !nested.plan(ready.statement(), ready.bindings()).givesRows()
        : !(statement instanceof Utility.Explain
            || statement instanceof Utility.Show
            || statement instanceof Utility.Fetch
            || statement instanceof Utility.Execute)) {
      throw new SqlException(
          SqlState.INVALID_CURSOR_DEFINITION,
          "cannot open a statement that returns no rows as cursor");
    }
    return ready;
  }

  Outcome run(Ready ready, RowSink sink) {
    return frame.running(
        ready.statement().parsed().sql(),
        () -> nested.run(ready.statement(), ready.bindings(), sink));
  }

  void perform(Sql query) {
    frame.rowCount = run(ready(Command.Query.of(query)).getFirst(), RowSink.NONE).rows();
    frame.setFound(frame.rowCount > 0);
  }

  void run(Command.Run command) {
    List<Ready> all = ready(command.query());
    for (int i = 0; i < all.size(); i++) {
      boolean into = !command.into().isEmpty() && i == all.size() - 1;
      Statement statement = all.get(i).statement().parsed().statement();
      boolean writes = !command.query().dynamic() && !(statement instanceof Statement.Query);
      boolean single = command.strict() || writes;
      boolean counts =
          into
              && !single
              && !command.query().dynamic()
              && new ExtraChecks(frame.runtime).countsRows();
      // EXECUTE runs its query to the end, and counts all rows.
      FirstRow first =
          new FirstRow(command.query().dynamic() ? Long.MAX_VALUE : single || counts ? 2 : 1);
      Outcome outcome = run(all.get(i), into ? first : RowSink.NONE);
      frame.rowCount = outcome.rows();
      if (!command.query().dynamic()
          && (statement instanceof Statement.Planned
              || statement instanceof Ddl.InvalidateConstraints)) {
        frame.setFound(outcome.rows() > 0);
      }
      if (into) {
        assign(command, outcome.columns(), first, all.get(i), single);
      } else if (outcome.columns() != null && !command.query().dynamic()) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "query has no destination for result data",
            null,
            writes ? null : "If you want to discard the results of a SELECT, use PERFORM instead.");
      }
    }
  }

  private void assign(
      Command.Run command,
      @Nullable List<Column> columns,
      FirstRow first,
      Ready ready,
      boolean single) {
    if (columns == null) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "INTO used with a command that cannot return data");
    }
    if (first.count() == 0 && command.strict()) {
      throw new SqlException(
          new SqlState("P0002"), "query returned no rows", parameters(command, ready), null);
    }
    if (first.count() > 1 && (single || !command.query().dynamic())) {
      SqlException several =
          new SqlException(
              new SqlState("P0003"),
              "query returned more than one row",
              parameters(command, ready),
              command.query().dynamic()
                  ? null
                  : "Make sure the query returns a single row, or use LIMIT 1.");
      if (single) {
        throw several;
      }
      new ExtraChecks(frame.runtime).tooManyRows(several);
    }
    frame.assignRow(
        command.into(), columns, first.count() == 0 ? null : first.values(columns.size()));
  }

  /// The detail of `print_strict_params`.
  private @Nullable String parameters(Command.Run command, Ready ready) {
    if (!frame.body.program.printsStrictParameters()) {
      return null;
    }
    List<String> shown = new ArrayList<>();
    for (int slot : ready.statement().usedParameters()) {
      String text =
          new Datum(ready.bindings().values().get(slot), ready.bindings().types().get(slot))
              .text(frame.evaluation());
      String name = command.query().dynamic() ? "" : frame.variable(slot).name();
      shown.add(
          (name.isEmpty() ? "$" + (slot + 1) : name)
              + " = "
              + (text == null ? "NULL" : "'" + text.replace("'", "''") + "'"));
    }
    return shown.isEmpty() ? null : "parameters: " + String.join(", ", shown);
  }
}
