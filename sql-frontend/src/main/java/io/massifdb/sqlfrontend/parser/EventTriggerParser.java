package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.EventTriggerChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// The statements about event triggers. Each method begins behind the word EVENT.
final class EventTriggerParser {
  private final StatementParser statements;
  private final QueryParser in;

  EventTriggerParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.expect("trigger");
    String name = statements.word();
    in.expect("on");
    String event = statements.word();
    List<EventTriggerChange.Filter> filters = new ArrayList<>();
    if (in.accept("when")) {
      do {
        filters.add(filter());
      } while (in.accept("and"));
    }
    in.expect("execute");
    if (!in.accept("procedure")) {
      in.expect("function");
    }
    SqlIdentifier function = statements.routineName();
    in.expect(LPAREN);
    in.expect(RPAREN);
    return new Ddl.DefineEventTrigger(
        new EventTriggerChange.Create(name, event, filters, function));
  }

  private EventTriggerChange.Filter filter() throws ParseException {
    String variable = statements.word();
    in.expect("in");
    in.expect(LPAREN);
    List<String> values = new ArrayList<>();
    do {
      values.add(statements.string());
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return new EventTriggerChange.Filter(variable, values);
  }

  Statement alter() throws ParseException {
    in.expect("trigger");
    String name = statements.word();
    return new Ddl.DefineEventTrigger(
        in.accept("owner", "to")
            ? new EventTriggerChange.SetOwner(name, new RoleParser(statements).role())
            : in.accept("rename", "to")
                ? new EventTriggerChange.Rename(name, statements.word())
                : new EventTriggerChange.SetMode(name, mode()));
  }

  private Trigger.Mode mode() {
    if (in.accept("disable")) {
      return Trigger.Mode.DISABLED;
    }
    in.expect("enable");
    return in.accept("replica")
        ? Trigger.Mode.REPLICA
        : in.accept("always") ? Trigger.Mode.ALWAYS : Trigger.Mode.ORIGIN;
  }

  /// CASCADE has no effect, since nothing depends on an event trigger.
  Statement drop() throws ParseException {
    in.expect("trigger");
    boolean ifExists = statements.ifExists();
    List<String> names = new ArrayList<>();
    do {
      names.add(statements.word());
    } while (in.accept(COMMA));
    statements.cascade();
    return new Ddl.DefineEventTrigger(new EventTriggerChange.Drop(names, ifExists));
  }
}
