package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.SubscriptionChange;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// CREATE, ALTER, DROP and COMMENT ON SUBSCRIPTION.
final class SubscriptionParser {
  private final StatementParser statements;
  private final QueryParser in;

  SubscriptionParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  static boolean applies(QueryParser in) {
    return in.word(1, "comment")
        ? in.word(2, "on") && in.word(3, "subscription")
        : (in.word(1, "create") || in.word(1, "alter") || in.word(1, "drop"))
            && in.word(2, "subscription");
  }

  Statement statement() throws ParseException {
    String verb = in.next().value;
    in.accept("on");
    in.expect("subscription");
    return new Utility.DefineSubscription(
        switch (verb) {
          case "create" -> create();
          case "alter" -> alter();
          case "drop" -> drop();
          default -> comment();
        });
  }

  private SubscriptionChange create() throws ParseException {
    String name = statements.word();
    in.expect("connection");
    SubscriptionChange.Connection connection = connection();
    in.expect("publication");
    return new SubscriptionChange.Create(name, connection, publications(), with());
  }

  private SubscriptionChange alter() throws ParseException {
    String name = statements.word();
    SqlToken verb = in.next();
    if (verb.is("set") && in.at(LPAREN)) {
      return new SubscriptionChange.SetOptions(name, options());
    }
    return switch (verb.is(verb.value) ? verb.value : "") {
      case "connection" -> new SubscriptionChange.SetConnection(name, connection());
      case "set", "add", "drop" -> {
        in.expect("publication");
        var edit = SubscriptionChange.Edit.valueOf(verb.value.toUpperCase(Locale.ROOT));
        yield new SubscriptionChange.EditPublications(name, edit, publications(), with());
      }
      case "refresh" -> {
        in.expect("publication");
        yield new SubscriptionChange.Refresh(name, with());
      }
      case "enable", "disable" -> new SubscriptionChange.SetEnabled(name, verb.is("enable"));
      case "skip" -> new SubscriptionChange.Skip(name, options());
      case "owner" -> {
        in.expect("to");
        yield new SubscriptionChange.SetOwner(name, new RoleParser(statements).role());
      }
      case "rename" -> {
        in.expect("to");
        yield new SubscriptionChange.Rename(name, statements.word());
      }
      default -> throw in.syntaxError(verb);
    };
  }

  private SubscriptionChange drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    String name = statements.word();
    statements.cascade(); // nothing depends on a subscription
    return new SubscriptionChange.Drop(name, ifExists);
  }

  private SubscriptionChange comment() throws ParseException {
    String name = statements.word();
    in.expect("is");
    return new SubscriptionChange.Comment(name, in.accept("null") ? null : statements.string());
  }

  private SubscriptionChange.Connection connection() {
    return new SubscriptionChange.Connection(statements.string());
  }

  private List<String> publications() throws ParseException {
    List<String> names = new ArrayList<>();
    do {
      names.add(statements.word());
    } while (in.accept(COMMA));
    return names;
  }

  private Map<String, String> with() throws ParseException {
    return in.accept("with") ? options() : Map.of();
  }

  private Map<String, String> options() throws ParseException {
    return new PublicationParser(statements).options();
  }
}
