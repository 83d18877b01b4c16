package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The statements about triggers.
final class TriggerParser {
  private final StatementParser statements;
  private final QueryParser in;

  TriggerParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create(boolean orReplace) throws ParseException {
    SqlToken first = in.peek(1);
    boolean constraint = in.accept("constraint");
    in.expect("trigger");
    String name = statements.word();
    Trigger.Time time = time(constraint);
    List<SqlIdentifier> columns = new ArrayList<>();
    Set<Trigger.Event> events = events(columns);
    in.expect("on");
    SqlIdentifier table = statements.name();
    SqlIdentifier referenced = constraint && in.accept("from") ? statements.name() : null;
    ForeignKey.Timing timing =
        constraint
            ? ConstraintAttributes.read(in, false).refuseEnforcement("TRIGGER").timingOrDefault()
            : null;
    List<TriggerChange.Transition> transitions = constraint ? List.of() : transitions();
    boolean forEachRow = forEachRow(constraint);
    Statement.Expression condition = condition();
    in.expect("execute");
    if (!in.accept("procedure")) {
      in.expect("function");
    }
    SqlIdentifier function = statements.routineName();
    List<String> arguments = arguments();
    if (constraint && orReplace) {
      throw in.unsupported("CREATE OR REPLACE CONSTRAINT TRIGGER", first);
    }
    return new Ddl.DefineTrigger(
        new TriggerChange.Create(
            name,
            table,
            orReplace,
            time,
            events,
            columns,
            forEachRow,
            transitions,
            timing,
            referenced,
            condition,
            function,
            arguments));
  }

  private Trigger.Time time(boolean constraint) {
    if (!constraint && in.accept("before")) {
      return Trigger.Time.BEFORE;
    }
    if (!constraint && in.accept("instead", "of")) {
      return Trigger.Time.INSTEAD_OF;
    }
    in.expect("after");
    return Trigger.Time.AFTER;
  }

  /// @param columns gets those of UPDATE OF
  private Set<Trigger.Event> events(List<SqlIdentifier> columns) throws ParseException {
    Set<Trigger.Event> events = EnumSet.noneOf(Trigger.Event.class);
    do {
      SqlToken word = in.next();
      Trigger.Event event =
          Arrays.stream(Trigger.Event.values())
              .filter(it -> word.is(it.name().toLowerCase(Locale.ROOT)))
              .findFirst()
              .orElseThrow(() -> in.syntaxError(word));
      if (!events.add(event)) {
        throw in.invalid("duplicate trigger events specified", word);
      }
      if (event == Trigger.Event.UPDATE && in.accept("of")) {
        do {
          columns.add(in.SimpleIdentifier());
        } while (in.accept(COMMA));
      }
    } while (in.accept("or"));
    return events;
  }

  private List<TriggerChange.Transition> transitions() throws ParseException {
    List<TriggerChange.Transition> transitions = new ArrayList<>();
    if (in.accept("referencing")) {
      do {
        boolean isNew = in.accept("new");
        if (!isNew) {
          in.expect("old");
        }
        if (in.word(1, "row")) {
          throw in.unsupported("ROW variable naming in the REFERENCING clause", in.peek(1));
        }
        in.expect("table");
        in.accept("as");
        transitions.add(new TriggerChange.Transition(isNew, statements.word()));
      } while (in.word(1, "old") || in.word(1, "new"));
    }
    return transitions;
  }

  private boolean forEachRow(boolean constraint) {
    if (constraint) {
      List.of("for", "each", "row").forEach(in::expect);
      return true;
    }
    if (!in.accept("for")) {
      return false;
    }
    in.accept("each");
    if (in.accept("row")) {
      return true;
    }
    in.expect("statement");
    return false;
  }

  private Statement.@Nullable Expression condition() throws ParseException {
    if (!in.accept("when")) {
      return null;
    }
    in.expect(LPAREN);
    Statement.Expression condition = statements.expression("trigger WHEN condition");
    in.expect(RPAREN);
    return condition;
  }

  /// Numbers and words are passed as strings.
  private List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    in.expect(LPAREN);
    if (!in.at(RPAREN)) {
      do {
        SqlToken token = in.next();
        char first = token.image.isEmpty() ? ' ' : token.image.charAt(0);
        if (token.kind != SCONST
            && token.kind != IDENT
            && !SqlScanner.isWordStart(first)
            && !token.image.matches("\\.?[0-9].*")) {
          throw in.syntaxError(token);
        }
        arguments.add(
            token.kind == ICONST ? token.value.replaceFirst("^0+(?=.)", "") : token.value);
      } while (in.accept(COMMA));
    }
    in.expect(RPAREN);
    return arguments;
  }

  Statement alter() throws ParseException {
    String name = statements.word();
    in.expect("on");
    SqlIdentifier table = statements.name();
    if (in.word(1, "depends") || in.word(1, "no")) {
      throw in.unsupported("DEPENDS ON EXTENSION", in.peek(1));
    }
    in.expect("rename");
    in.expect("to");
    return new Ddl.DefineTrigger(new TriggerChange.Rename(name, table, statements.word()));
  }

  /// CASCADE has no effect, since nothing depends on a trigger.
  Statement drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    String name = statements.word();
    in.expect("on");
    SqlIdentifier table = statements.name();
    statements.cascade();
    return new Ddl.DefineTrigger(new TriggerChange.Drop(name, table, ifExists));
  }

  /// Whether the ENABLE or DISABLE of ALTER TABLE that has been read is about triggers.
  boolean isModeAhead(SqlToken verb) {
    return (verb.is("disable") || verb.is("enable"))
        && (in.word(1, "trigger")
            || (in.word(2, "trigger") && (in.word(1, "replica") || in.word(1, "always"))));
  }

  AlterAction mode(SqlToken verb) throws ParseException {
    Trigger.Mode mode =
        in.accept("replica")
            ? Trigger.Mode.REPLICA
            : in.accept("always") ? Trigger.Mode.ALWAYS : Trigger.Mode.ORIGIN;
    in.expect("trigger");
    boolean all = in.accept("all");
    String name = all || in.accept("user") ? null : statements.word();
    return new AlterAction.SetTriggerMode(
        verb.is("disable") ? Trigger.Mode.DISABLED : mode, name, all);
  }
}
