package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlengine.execution.nested.Bindings;
import io.massifdb.sqlengine.execution.nested.NestedStatement;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Plans the SQL of every branch of a body, and runs none of it. A call would plan a statement only
/// when it reaches it, so a missing function may stay hidden for a long time.
///
/// The variables have types and no values. A record takes the shape of the last query that is
/// written above and fills it.
final class StatementCheck {
  /// The type of a value that only a call can tell.
  private static final SqlType UNKNOWN = SqlType.RECORD;

  private final Frame frame;
  private final Map<Integer, SqlException> faults = new TreeMap<>();

  /// The slots of the variables that are declared as `record`.
  private final Set<Integer> records = new HashSet<>();

  /// The rows of the cursors, by their slots.
  private final Map<Integer, SqlType> cursors = new HashMap<>();

  private StatementCheck(Frame frame) {
    this.frame = frame;
  }

  /// Returns the errors by [Sql#id]. One of SQLSTATE 01000 says that a statement was not checked.
  ///
  /// @param frame has the parameters defined
  static Map<Integer, SqlException> faults(Frame frame) {
    StatementCheck check = new StatementCheck(frame);
    check.command(frame.body.program.body());
    return check.faults;
  }

  private void lines(List<Command.Line> lines) {
    for (Command.Line line : lines) {
      frame.evaluation().checkCancelled();
      frame.line = line;
      command(line.command());
    }
  }

  private void command(Command command) {
    switch (command) {
      case Command.Block it -> block(it);
      case Command.Choice it -> choice(it);
      case Command.Loop it -> {
        iteration(it.turns());
        lines(it.body());
      }
      case Command.Assign it -> {
        check(it.element());
        SqlType value = first(row(it.value()));
        if (it.element() == null) {
          fill(List.of(it.place()), value);
        }
      }
      case Command.Run it -> fill(it.into(), row(it.query()));
      case Command.Open it -> open(it);
      case Command.Fetch it -> {
        check(it.computed());
        fill(it.into(), cursors.getOrDefault(it.slot(), UNKNOWN));
      }
      case Command.Raise it -> {
        it.arguments().forEach(this::check);
        it.options().forEach(option -> check(option.getValue()));
      }
      case Command.Assert it -> {
        check(it.condition());
        check(it.message());
      }
      case Command.Exit it -> check(it.condition());
      case Command.Return it -> check(it.value());
      case Command.ReturnNext it -> check(it.value());
      case Command.ReturnQuery it -> fill(List.of(), row(it.query()));
      case Command.Perform it -> check(it.query());
      case Command.Call it -> check(it.statement());
      case Command.Reraise _, Command.Diagnostics _, Command.Close _, Command.EndTransaction _ -> {}
    }
  }

  private void block(Command.Block block) {
    for (Variable variable : block.variables()) {
      frame.line = new Command.Line(variable.line(), "DECLARE", block);
      declare(variable);
      Sql initial = variable.initial();
      if (initial != null) {
        fill(List.of(new Place(variable.slot(), List.of())), first(row(initial)));
      }
    }
    lines(block.body());
    // SQLSTATE and SQLERRM are text, as every slot is at first.
    block.handlers().forEach(handler -> lines(handler.body()));
  }

  private void declare(Variable variable) {
    SqlType type = UNKNOWN;
    try {
      type = Interpreter.type(variable, frame);
    } catch (SqlException _) {
      // Its type is that of a field of a record whose shape is unknown.
    }
    if (isUnknown(type)) {
      records.add(variable.slot());
    }
    define(variable.slot(), type);
  }

  private void choice(Command.Choice choice) {
    Sql operand = choice.operand();
    if (operand != null) {
      define(choice.temporary(), first(row(operand)));
    }
    choice.branches().forEach(branch -> check(branch.condition()));
    choice.branches().forEach(branch -> lines(branch.body()));
    List<Command.Line> otherwise = choice.otherwise();
    if (otherwise != null) {
      lines(otherwise);
    }
  }

  private void iteration(Command.Iteration turns) {
    switch (turns) {
      case Command.Iteration.While it -> check(it.condition());
      case Command.Iteration.Integers it -> {
        check(it.from());
        check(it.to());
        check(it.step());
        define(it.slot(), SqlType.INT4);
      }
      case Command.Iteration.Rows it -> fill(it.targets(), row(it.query()));
      case Command.Iteration.CursorRows it -> {
        open(it.open());
        define(it.slot(), cursors.getOrDefault(it.open().slot(), UNKNOWN));
      }
      case Command.Iteration.Elements it -> {
        SqlType array = first(row(it.array()));
        fill(it.targets(), array.isArray() ? array.elementType() : UNKNOWN);
      }
    }
  }

  private void open(Command.Open open) {
    for (Map.Entry<Variable, Sql> argument : open.arguments()) {
      check(argument.getValue());
      declare(argument.getKey());
    }
    cursors.put(open.slot(), row(open.query()));
  }

  private void define(int slot, SqlType type) {
    frame.define(slot, new Datum(null, type));
  }

  private void fill(List<Place> targets, SqlType row) {
    if (targets.size() == 1
        && targets.getFirst().fields().isEmpty()
        && records.contains(targets.getFirst().slot())) {
      define(targets.getFirst().slot(), row.row() == null ? UNKNOWN : row);
    }
  }

  private static SqlType first(SqlType row) {
    return row.row() == null ? UNKNOWN : new Datum(null, row).field(0).type();
  }

  private static boolean isUnknown(SqlType type) {
    return type.kind().isPolymorphic() || (type.kind() == TypeKind.RECORD && type.row() == null);
  }

  // ---- planning

  private void check(@Nullable Sql sql) {
    if (sql != null) {
      var _ = row(sql);
    }
  }

  /// Returns the type of the statement's rows.
  private SqlType row(Sql sql) {
    return attempt(sql, () -> plan(SqlParser.parseOne(sql.text()), frame.bindings(sql)));
  }

  private SqlType row(Command.Query query) {
    Sql sql = query.sql();
    SqlType row = row(sql);
    if (!query.dynamic()) {
      return row;
    }
    List<Datum> using = Each.map(query.using(), it -> new Datum(null, first(row(it))));
    // The text is SELECT and the expression.
    List<SqlToken> tokens = Lexer.tokens(sql.text()).tokens();
    if (tokens.size() != 2
        || !tokens.getLast().image.matches("(?s)([eE]?'|\\$\\D).*")
        || Each.any(using, it -> isUnknown(it.type()))) {
      faults.putIfAbsent(sql.id(), frame.describe(unchecked()));
      return UNKNOWN;
    }
    return attempt(
        sql,
        () -> {
          SqlType last = UNKNOWN;
          for (ParsedStatement parsed : SqlParser.parse(tokens.getLast().value)) {
            last = plan(parsed, frame.bindings(sql, using));
          }
          return last;
        });
  }

  /// DDL and commands have no plan, so only their syntax is checked.
  private SqlType plan(ParsedStatement parsed, Bindings bindings) {
    ParsedStatement planned =
        parsed.statement() instanceof Utility.Call call ? CallCommand.query(call, parsed) : parsed;
    if (!(planned.statement() instanceof Statement.Planned)) {
      return UNKNOWN;
    }
    NestedStatement statement = frame.runtime.nested().prepare(planned);
    return Statements.rowType(frame.runtime.nested().plan(statement, bindings).columns());
  }

  private SqlType attempt(Sql sql, Supplier<SqlType> planning) {
    try {
      return planning.get();
    } catch (SqlException e) {
      if (frame.runtime.visible(e) == null
          || frame.runtime.session().interruption().reason() != null) {
        throw e;
      }
      faults.putIfAbsent(sql.id(), frame.describe(readsUnknown(sql) ? unchecked() : e));
      return UNKNOWN;
    }
  }

  private boolean readsUnknown(Sql sql) {
    for (SqlToken token : Lexer.tokens(sql.text()).tokens()) {
      Place place =
          frame.find(sql, List.of(token.image.matches("\\$\\d+") ? token.image : token.value));
      if (place != null && isUnknown(frame.get(place.slot()).type())) {
        return true;
      }
    }
    return false;
  }

  private static SqlException unchecked() {
    return new SqlException(
        new SqlState("01000"), "the statement cannot be checked before it runs");
  }
}
