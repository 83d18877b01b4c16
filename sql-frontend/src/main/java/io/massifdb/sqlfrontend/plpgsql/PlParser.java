package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Parses the body of a routine or of DO. This class has blocks, branches, loops and RETURN.
public final class PlParser {
  private static final int NESTING_MAX = 500;

  private final Source in;
  private final Program.Heading heading;

  /// The blocks and loops around the place, the innermost first.
  private final Deque<Enclosing> enclosing = new ArrayDeque<>();

  private int ids;
  private int nesting;
  private int transactionEnds;

  private record Enclosing(int id, String label, boolean isLoop) {}

  private PlParser(String text, Program.Heading heading) {
    this.in = new Source(text, heading.label());
    this.heading = heading;
  }

  /// @param precedence unless the body has `#variable_conflict`
  public static Program parse(
      String text,
      Program.Heading heading,
      Variables.Precedence precedence,
      boolean printsStrictParameters) {
    try {
      return new PlParser(text, heading).program(precedence, printsStrictParameters);
    } catch (SqlException e) {
      throw e.withPosition(0); // the position is relative to the body, not to the client's text
    }
  }

  /// The value of `#variable_conflict`, or of the setting.
  public static Variables.Precedence precedence(String word) {
    return switch (word) {
      case "use_variable" -> Variables.Precedence.VARIABLE;
      case "use_column" -> Variables.Precedence.COLUMN;
      default -> Variables.Precedence.NEITHER;
    };
  }

  private Program program(Variables.Precedence precedence, boolean printsStrict) {
    for (String name : heading.parameters()) {
      if (!name.isEmpty() && in.names.isInInnermostBlock(name)) {
        throw new SqlException(
            SqlState.INVALID_FUNCTION_DEFINITION,
            "parameter name \"" + name + "\" used more than once");
      }
      int slot = in.hidden(name, new Variable.Type.Given()).slot();
      in.names = in.names.with("$" + (slot + 1), slot).with(name, slot);
    }
    heading.specials().forEach(name -> in.declare(name, new Variable.Type.Given()));
    int found = in.declare("found", new Variable.Type.Named(SqlType.BOOLEAN)).slot();
    while (in.accept("#")) {
      if (in.at("option") && in.isAt(1, "dump")) {
        throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "#option dump is not supported");
      }
      if (in.expect("variable_conflict", "print_strict_params").equals("variable_conflict")) {
        precedence = precedence(in.expect("error", "use_variable", "use_column"));
      } else {
        printsStrict = in.expect("on", "off").equals("on");
      }
    }
    Command.Block body = block(label());
    var _ = in.accept(";");
    if (!in.atEnd()) {
      throw in.unexpected();
    }
    return new Program(
        List.copyOf(in.variables),
        body,
        found,
        List.copyOf(in.statements),
        List.copyOf(in.assigned),
        in.dynamic,
        precedence,
        printsStrict,
        List.copyOf(in.shadowing));
  }

  private String label() {
    if (!in.accept("<<")) {
      return "";
    }
    String label = in.name();
    in.expect(">>");
    return label;
  }

  private void endLabel(String label) {
    if (in.isName(0)) {
      String end = in.name();
      if (!end.equals(label)) {
        throw Source.syntax(
            label.isEmpty()
                ? "end label \"" + end + "\" specified for unlabeled block"
                : "end label \"" + end + "\" differs from block's label \"" + label + "\"");
      }
    }
  }

  private Command.Block block(String label) {
    Names outside = in.names;
    in.names = outside.enter(label);
    int id = ids++;
    enclosing.push(new Enclosing(id, label, false));
    List<Variable> variables = in.at("declare") ? new Declarations(in).read() : List.of();
    in.expect("begin");
    List<Command.Line> body = lines();
    List<Command.Handler> handlers = new ArrayList<>();
    int errorSlot = in.variables.size();
    if (in.accept("exception")) {
      in.declare("sqlstate", new Variable.Type.Named(SqlType.TEXT));
      in.declare("sqlerrm", new Variable.Type.Named(SqlType.TEXT));
      do {
        in.expect("when");
        List<String> states = new Reports(in).conditions();
        in.expect("then");
        handlers.add(new Command.Handler(states, lines()));
      } while (in.at("when"));
    }
    in.expect("end");
    endLabel(label);
    enclosing.pop();
    in.names = outside;
    return new Command.Block(id, variables, body, handlers, errorSlot);
  }

  private List<Command.Line> lines() {
    if (++nesting > NESTING_MAX) {
      throw Limits.tooDeep("Blocks", NESTING_MAX);
    }
    List<Command.Line> lines = new ArrayList<>();
    while (!in.at("end", "exception", "when", "else", "elsif", "elseif") || atAssignment()) {
      if (!in.accept("null")) {
        String label = label();
        int line = in.line();
        String word = in.peek(0).quoted ? "" : in.peek(0).value;
        Command command = command(label, word);
        lines.add(new Command.Line(line, kind(command, word), command));
      }
      in.expect(";");
    }
    nesting--;
    return List.copyOf(lines);
  }

  private boolean atAssignment() {
    int behind = 1;
    while (in.isAt(behind, ".") && in.isName(behind + 1)) {
      behind += 2;
    }
    return in.isName(0) && in.isAt(behind, ":=", "=", "[");
  }

  private Command command(String label, String word) {
    if (label.isEmpty() && atAssignment()) {
      return assignment();
    }
    if (in.at("declare", "begin")) {
      return block(label);
    }
    if (in.at("loop", "while", "for", "foreach")) {
      return loop(label);
    }
    if (!label.isEmpty()) {
      throw in.unexpected();
    }
    int start = in.mark();
    in.next();
    return switch (word) {
      case "if" -> choice(null, "elsif", "elseif");
      case "case" -> caseChoice();
      case "exit", "continue" -> exit(word);
      case "return" -> returning();
      case "raise" -> new Reports(in).raise();
      case "assert" -> new Reports(in).assertion();
      case "get" -> new Reports(in).diagnostics();
      case "perform" -> new Command.Perform(in.expressionUntil(";"));
      case "execute" -> SqlStatements.execute(in);
      case "open" -> new CursorStatements(in).open();
      case "fetch", "move" -> new CursorStatements(in).fetch(word.equals("move"));
      case "close" -> new Command.Close(new CursorStatements(in).cursor().slot());
      case "commit", "rollback" -> endTransaction(word.equals("commit"));
      case "call", "do" -> {
        in.reset(start);
        transactionEnds++;
        yield new Command.Call(in.statement(in.textUntil(";")));
      }
      default -> {
        in.reset(start);
        yield SqlStatements.plain(in);
      }
    };
  }

  private Command assignment() {
    int start = in.peek(0).start;
    Place place = in.target();
    Sql element = null;
    int temporary = -1;
    if (in.at("[")) {
      var _ = in.textUntil(":=", "=");
      element = in.value(in.textSince(start));
      temporary = in.hidden("", new Variable.Type.Given()).slot();
    }
    in.expect(":=", "=");
    return new Command.Assign(place, element, temporary, in.expressionUntil(";"));
  }

  private Command caseChoice() {
    Sql operand = in.at("when") ? null : in.expressionUntil("when");
    in.expect("when");
    return choice(operand, "when");
  }

  /// @param further the words that begin another branch
  private Command choice(@Nullable Sql operand, String... further) {
    boolean isCase = further.length == 1;
    Names outside = in.names;
    int temporary =
        operand == null ? -1 : in.declare("case operand", new Variable.Type.Given()).slot();
    List<Command.Branch> branches = new ArrayList<>();
    do {
      String test = in.textUntil("then");
      Sql condition = in.value(operand == null ? test : "\"case operand\" IN (" + test + ")");
      in.expect("then");
      branches.add(new Command.Branch(condition, lines()));
    } while (in.accept(further));
    List<Command.Line> otherwise = in.accept("else") ? lines() : isCase ? null : List.of();
    in.expect("end");
    in.expect(isCase ? "case" : "if");
    in.names = outside;
    return new Command.Choice(operand, temporary, branches, otherwise);
  }

  private Command loop(String label) {
    Names outside = in.names;
    in.names = outside.enter(label);
    Command.Iteration turns = new LoopHeads(in).read();
    in.expect("loop");
    int id = ids++;
    int endsBefore = transactionEnds;
    enclosing.push(new Enclosing(id, label, true));
    List<Command.Line> body = lines();
    enclosing.pop();
    in.expect("end");
    in.expect("loop");
    endLabel(label);
    in.names = outside;
    return new Command.Loop(id, turns, body, transactionEnds > endsBefore);
  }

  private Command exit(String word) {
    boolean continues = word.equals("continue");
    String label = in.at("when", ";") ? null : in.name();
    Enclosing target =
        enclosing.stream()
            .filter(it -> label == null ? it.isLoop() : it.label().equals(label))
            .findFirst()
            .orElse(null);
    if (target == null && heading.label().equals(label)) {
      target = enclosing.getLast();
    }
    if (target == null) {
      throw Source.syntax(
          label != null
              ? "there is no label \""
                  + label
                  + "\" attached to any block or loop enclosing this statement"
              : continues
                  ? "CONTINUE cannot be used outside a loop"
                  : "EXIT cannot be used outside a loop, unless it has a label");
    }
    if (continues && !target.isLoop()) {
      throw Source.syntax("block label \"" + label + "\" cannot be used in CONTINUE");
    }
    return new Command.Exit(
        target.id(), continues, in.accept("when") ? in.expressionUntil(";") : null);
  }

  private Command returning() {
    Program.Returns returns = heading.returns();
    if (in.at("next", "query")
        && (heading.returnsSet() || in.find(List.of(in.peek(0).value)) == null)) {
      String word = in.next().value.toUpperCase(Locale.ROOT);
      if (!heading.returnsSet()) {
        throw mismatch("cannot use RETURN " + word + " in a non-SETOF function");
      }
      if (word.equals("QUERY")) {
        return new Command.ReturnQuery(SqlStatements.query(in, ";"));
      }
      if (returns == Program.Returns.OUTPUTS && !in.at(";")) {
        throw mismatch("RETURN NEXT cannot have a parameter in function with OUT parameters");
      }
      return new Command.ReturnNext(
          returns == Program.Returns.OUTPUTS ? null : in.expressionUntil(";"));
    }
    if (returns == Program.Returns.VALUE && !heading.returnsSet()) {
      return new Command.Return(in.expressionUntil(";"));
    }
    if (in.at(";")) {
      return new Command.Return(null);
    }
    if (heading.returnsSet()) {
      throw mismatch("RETURN cannot have a parameter in function returning set")
          .withHint("Use RETURN NEXT or RETURN QUERY.");
    }
    throw returns == Program.Returns.PROCEDURE
        ? Source.syntax("RETURN cannot have a parameter in a procedure")
        : mismatch(
            "RETURN cannot have a parameter in function "
                + (returns == Program.Returns.VOID ? "returning void" : "with OUT parameters"));
  }

  private static SqlException mismatch(String message) {
    return new SqlException(SqlState.DATATYPE_MISMATCH, message);
  }

  private Command endTransaction(boolean commit) {
    transactionEnds++;
    boolean chain = false;
    if (in.accept("and")) {
      chain = !in.accept("no");
      in.expect("chain");
    }
    return new Command.EndTransaction(commit, chain);
  }

  /// Returns the name of a command in the context of an error.
  ///
  /// @param word with which the command begins
  private static String kind(Command command, String word) {
    return switch (command) {
      case Command.Block _ -> "statement block";
      case Command.Assign _ -> "assignment";
      case Command.Run run when !run.query().dynamic() -> "SQL statement";
      case Command.ReturnNext _ -> "RETURN NEXT";
      case Command.ReturnQuery _ -> "RETURN QUERY";
      case Command.Diagnostics it -> it.stacked() ? "GET STACKED DIAGNOSTICS" : "GET DIAGNOSTICS";
      case Command.Loop loop ->
          switch (loop.turns()) {
            case Command.Iteration.While _ -> word.toUpperCase(Locale.ROOT);
            case Command.Iteration.Integers _ -> "FOR with integer loop variable";
            case Command.Iteration.Rows it ->
                it.query().dynamic() ? "FOR over EXECUTE statement" : "FOR over SELECT rows";
            case Command.Iteration.CursorRows _ -> "FOR over cursor";
            case Command.Iteration.Elements _ -> "FOREACH over array";
          };
      default -> word.toUpperCase(Locale.ROOT);
    };
  }
}
