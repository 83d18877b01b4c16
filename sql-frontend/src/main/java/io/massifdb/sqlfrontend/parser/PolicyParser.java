package io.massifdb.sqlfrontend.parser;

import static io.massifdb.expression.SqlException.invalidParameter;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;

import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.PolicyStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP POLICY from the name on, and the switches of tables and views.
final class PolicyParser {
  private static final Map<String, RowSecurity.Option> VIEW_OPTIONS =
      Map.of(
          "security_barrier",
          RowSecurity.Option.SECURITY_BARRIER,
          "security_invoker",
          RowSecurity.Option.SECURITY_INVOKER);

  private final StatementParser statements;
  private final QueryParser in;

  PolicyParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.expect("policy");
    String name = statements.word();
    SqlIdentifier table = table();
    boolean permissive = !in.accept("as") || permissive();
    Policy.Command command = in.accept("for") ? command() : Policy.Command.ALL;
    return new Ddl.DefinePolicy(
        new PolicyStatement.Create(name, table, permissive, command, clauses()));
  }

  Statement alter() throws ParseException {
    if (statements.ifExists()) {
      throw in.unsupported("ALTER POLICY IF EXISTS", in.peek(0));
    }
    String name = statements.word();
    SqlIdentifier table = table();
    return new Ddl.DefinePolicy(
        in.accept("rename", "to")
            ? new PolicyStatement.Rename(name, table, statements.word())
            : new PolicyStatement.Alter(name, table, clauses()));
  }

  Statement drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    String name = statements.word();
    SqlIdentifier table = table();
    statements.cascade(); // nothing depends on a policy
    return new Ddl.DefinePolicy(new PolicyStatement.Drop(name, table, ifExists));
  }

  /// ENABLE, DISABLE, FORCE or NO FORCE ROW LEVEL SECURITY; null if another action is ahead.
  Ddl.@Nullable AlterAction tableSwitch() {
    boolean unforced = in.accept("no", "force");
    if (!unforced
        && !in.word(1, "force")
        && !((in.word(1, "enable") || in.word(1, "disable")) && in.word(2, "row"))) {
      return null;
    }
    String verb = unforced ? "no force" : in.next().value;
    in.expect("row");
    in.expect("level");
    in.expect("security");
    return new Ddl.AlterAction.SetRowSecurity(
        verb.endsWith("force") ? RowSecurity.Option.FORCED : RowSecurity.Option.ENABLED,
        verb.equals("enable") || verb.equals("force"));
  }

  /// SET or RESET of the options of a view; null if another action is ahead.
  Ddl.@Nullable AlterAction viewOptions(boolean ofView) throws ParseException {
    boolean named = VIEW_OPTIONS.containsKey(in.peek(3).value) || in.word(3, "check_option");
    if (!(in.word(1, "set") || in.word(1, "reset"))
        || in.peek(2).kind != LPAREN
        || !(ofView || named)) {
      return null;
    }
    boolean reset = in.next().is("reset");
    Map<RowSecurity.Option, Boolean> switches = new EnumMap<>(RowSecurity.Option.class);
    TableProperties.CheckOption check = null;
    Map<String, String> options = new DdlParser(statements).options(reset);
    for (Map.Entry<String, String> given : options.entrySet()) {
      RowSecurity.Option option = VIEW_OPTIONS.get(given.getKey());
      if (option != null) {
        switches.put(option, !reset && StorageParameter.truth(given.getKey(), given.getValue()));
      } else if (given.getKey().equals("check_option")) {
        check = reset ? TableProperties.CheckOption.NONE : checkOption(given.getValue());
      } else if (!reset) {
        throw invalidParameter("unrecognized parameter \"" + given.getKey() + "\"");
      }
    }
    return new Ddl.AlterAction.SetViewOptions(
        switches, check, new Declaration.Parameters(options, reset));
  }

  /// Returns the security options that CREATE VIEW enables, and refuses unknown ones.
  static Set<RowSecurity.Option> securityOf(Map<String, String> options) {
    Set<RowSecurity.Option> on = EnumSet.noneOf(RowSecurity.Option.class);
    options.forEach((name, value) -> {
      RowSecurity.Option option = VIEW_OPTIONS.get(name);
      if (option == null && !name.equals("check_option")) {
        throw invalidParameter("unrecognized parameter \"" + name + "\"");
      }
      if (option != null && StorageParameter.truth(name, value)) {
        on.add(option);
      }
    });
    return on;
  }

  static TableProperties.CheckOption checkOption(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "local" -> TableProperties.CheckOption.LOCAL;
      case "cascaded" -> TableProperties.CheckOption.CASCADED;
      default -> throw invalidParameter("invalid value for enum option \"check_option\": " + value);
    };
  }

  private SqlIdentifier table() throws ParseException {
    in.expect("on");
    return statements.name();
  }

  private boolean permissive() {
    SqlToken word = in.next();
    if (!word.is("permissive") && !word.is("restrictive")) {
      throw new SqlException(
              SqlState.SYNTAX_ERROR, "unrecognized row security option \"" + word.value + "\"")
          .withHint("Only PERMISSIVE or RESTRICTIVE policies are supported currently.")
          .withPosition(in.position(word));
    }
    return word.is("permissive");
  }

  private Policy.Command command() {
    for (Policy.Command command : Policy.Command.values()) {
      if (in.accept(command.name().toLowerCase(Locale.ROOT))) {
        return command;
      }
    }
    throw in.syntaxError(in.peek(1));
  }

  private PolicyStatement.Clauses clauses() throws ParseException {
    List<SqlIdentifier> roles = new ArrayList<>();
    if (in.accept("to")) {
      do {
        roles.add(new RoleParser(statements).role());
      } while (in.accept(COMMA));
    }
    String using = in.accept("using") ? condition() : null;
    return new PolicyStatement.Clauses(
        roles, using, in.accept("with", "check") ? condition() : null);
  }

  private String condition() throws ParseException {
    in.expect(LPAREN);
    SqlToken first = in.peek(1);
    in.Expression();
    String text = in.textSince(first);
    in.expect(RPAREN);
    return text;
  }
}
