package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.RoutineChange.Name;
import io.massifdb.sqlfrontend.tree.RoutineChange.Options;
import io.massifdb.sqlfrontend.tree.RoutineChange.Parameter;
import io.massifdb.sqlfrontend.tree.RoutineChange.Setting;
import io.massifdb.sqlfrontend.tree.RoutineChange.TypeName;
import io.massifdb.sqlfrontend.tree.RoutineChange.Word;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// CREATE, ALTER, DROP and COMMENT ON of functions, procedures and aggregates, and CALL.
final class RoutineParser {
  private final StatementParser statements;
  private final QueryParser in;
  private final SignatureParser signatures;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final List<Setting> settings = new ArrayList<>();

  RoutineParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
    this.signatures = new SignatureParser(statements);
  }

  /// If BEGIN ATOMIC starts at `at`, returns the index of its END, because semicolons in the body
  /// end no statement. Otherwise returns `at`.
  static int pastBody(List<SqlToken> tokens, int first, int at) {
    if (at + 1 >= tokens.size()
        || !tokens.get(at).is("begin")
        || !tokens.get(at + 1).is("atomic")
        || !tokens.get(first).is("create")) {
      return at;
    }
    int depth = 1;
    for (int i = at + 2; i < tokens.size(); i++) {
      boolean isAlias = tokens.get(i - 1).kind == AS;
      depth += isAlias ? 0 : tokens.get(i).kind == CASE ? 1 : tokens.get(i).kind == END ? -1 : 0;
      if (depth == 0) {
        return i;
      }
    }
    return at;
  }

  Statement call() throws ParseException {
    in.next();
    SqlToken first = in.peek(1);
    if (!(in.PrimaryExpression() instanceof Expr.Call call)) {
      throw in.syntaxError(first);
    }
    return new Utility.Call(call);
  }

  Statement anonymousBlock() throws ParseException {
    in.next();
    do {
      SqlToken word = in.peek(1);
      if (in.accept("language")) {
        put("language", statements.optionValue().toLowerCase(Locale.ROOT), word);
      } else {
        put("as", statements.string(), word);
      }
    } while (!in.at(EOF));
    String code = values.get("as");
    if (code == null) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "no inline code specified");
    }
    return new Utility.Do(values.getOrDefault("language", "plpgsql"), code);
  }

  Statement create(boolean orReplace) throws ParseException {
    Word word = requireNonNull(SignatureParser.word(in.next()));
    SqlIdentifier name = statements.routineName();
    if (word == Word.AGGREGATE) {
      return new Ddl.DefineRoutine(aggregate(orReplace, name));
    }
    List<Parameter> parameters = signatures.parameters();
    TypeName result = null;
    boolean set = false;
    if (word == Word.FUNCTION && !in.word(2, "null") && in.accept("returns")) {
      set = in.word(1, "table") || in.word(1, "setof");
      if (in.accept("table")) {
        parameters.addAll(signatures.columns());
      } else {
        in.accept("setof");
        result = signatures.type();
      }
    }
    while (!in.at(EOF) && !in.word(1, "return") && !in.word(1, "begin")) {
      option(true);
    }
    RoutineBody body = body();
    return new Ddl.DefineRoutine(
        new RoutineChange.Create(word, orReplace, name, parameters, result, set, body, options()));
  }

  private RoutineBody body() {
    String language = values.remove("language");
    String source = values.remove("as");
    if (in.at(EOF)) {
      if (language == null || source == null) {
        throw invalid(language == null ? "no language specified" : "no function body specified");
      }
      return RoutineBody.of(language, source);
    }
    if (source != null) {
      throw invalid("duplicate function body specified");
    }
    if (language != null && !language.equals(RoutineBody.SQL)) {
      throw invalid("inline SQL function body only valid for language SQL");
    }
    boolean atomic = in.next().is("begin");
    if (atomic) {
      in.expect("atomic");
    }
    SqlToken first = in.peek(1);
    boolean empty = true;
    while (in.peek(atomic ? 2 : 1).kind != EOF) {
      if (in.atAsOf()) {
        throw StatementParser.pastInDefinition(in.position(in.peek(1)));
      }
      in.next();
      empty = false;
    }
    String text = empty ? "" : in.textSince(first);
    if (atomic) {
      in.expect("end");
    }
    RoutineBody.Form form = atomic ? RoutineBody.Form.ATOMIC : RoutineBody.Form.RETURN;
    return new RoutineBody(RoutineBody.SQL, text, form, List.of(), List.of(), null);
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_FUNCTION_DEFINITION, message);
  }

  private Options options() {
    return new Options(Map.copyOf(values), List.copyOf(settings));
  }

  private void option(boolean creating) throws ParseException {
    if (in.word(1, "set") || in.word(1, "reset")) {
      settings.add(setting());
      return;
    }
    in.accept("external");
    if (in.word(1, "depends") || (in.word(1, "no") && in.word(2, "depends"))) {
      throw in.unsupported("DEPENDS ON EXTENSION", in.peek(1));
    }
    SqlToken word = in.next();
    switch (word.value) {
      case "immutable", "stable", "volatile" -> put("volatility", word.value, word);
      case "strict" -> put("strict", "true", word);
      case "called", "returns" -> {
        if (word.is("returns")) {
          in.expect("null");
        }
        List.of("on", "null", "input").forEach(in::expect);
        put("strict", Boolean.toString(word.is("returns")), word);
      }
      case "security" -> {
        boolean definer = in.accept("definer");
        if (!definer) {
          in.expect("invoker");
        }
        put("security", Boolean.toString(definer), word);
      }
      case "leakproof" -> put("leakproof", "true", word);
      case "not" -> {
        in.expect("leakproof");
        put("leakproof", "false", word);
      }
      case "parallel", "cost", "rows" -> put(word.value, statements.optionValue(), word);
      case "window", "transform", "support" ->
          throw in.unsupported(word.value.toUpperCase(Locale.ROOT) + " in a routine", word);
      case "language" -> {
        requireCreating(creating, word);
        put("language", statements.optionValue().toLowerCase(Locale.ROOT), word);
      }
      case "as" -> {
        requireCreating(creating, word);
        put("as", statements.string(), word);
        if (in.accept(COMMA)) {
          throw in.unsupported("a function in a shared library", word);
        }
      }
      default -> throw in.syntaxError(word);
    }
  }

  private void requireCreating(boolean creating, SqlToken word) {
    if (!creating) {
      throw in.syntaxError(word);
    }
  }

  private void put(String option, String value, SqlToken at) {
    if (values.put(option, value) != null) {
      throw StatementParser.conflictingOptions().withPosition(in.position(at));
    }
  }

  private Setting setting() throws ParseException {
    var set =
        (Ddl.AlterSettings)
            new SessionParser(statements).defaultSetting(Ddl.ObjectKind.ROLE, null, null);
    return new Setting(set.name(), set.values());
  }

  private RoutineChange aggregate(boolean orReplace, SqlIdentifier name) throws ParseException {
    // The old syntax has the one input among the options, where ANY stands for none.
    boolean hasInput = in.peek(3).kind != EQ;
    List<Parameter> parameters = hasInput ? signatures.parameters() : new ArrayList<>();
    Map<String, SqlIdentifier> functions = new LinkedHashMap<>();
    TypeName state = null;
    in.expect(LPAREN);
    do {
      SqlToken word = in.next();
      boolean given = in.accept(EQ);
      switch (word.value) {
        case "sfunc", "finalfunc", "combinefunc" -> functions.put(word.value, supportFunction());
        case "sfunc1" -> functions.put("sfunc", supportFunction());
        case "stype", "stype1" -> state = signatures.type();
        case "initcond1" -> put("initcond", statements.optionValue(), word);
        case "sortop",
            "sspace",
            "finalfunc_modify",
            "serialfunc",
            "deserialfunc",
            "msfunc",
            "minvfunc",
            "mstype",
            "msspace",
            "mfinalfunc",
            "mfinalfunc_extra",
            "mfinalfunc_modify",
            "minitcond" -> {
          statements.ignored.add(Ignored.AGGREGATE_OPTION.of(word.value.toUpperCase(Locale.ROOT)));
          skipValue();
        }
        case "basetype" -> {
          hasInput = true;
          if (in.peek(1).value.equalsIgnoreCase("any")) {
            in.next();
          } else {
            parameters.add(new Parameter("", null, signatures.type(), null));
          }
        }
        case "finalfunc_extra" -> {
          boolean extra = !given || IgnoredOptions.isOn(word.value, statements.optionValue());
          put(word.value, Boolean.toString(extra), word);
        }
        case "initcond", "parallel" ->
            put(word.value, given ? statements.optionValue() : "true", word);
        default ->
            throw in.unsupported(
                "the aggregate attribute " + word.value.toUpperCase(Locale.ROOT), word);
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    if (!hasInput) {
      throw new SqlException(
          SqlState.INVALID_FUNCTION_DEFINITION, "aggregate input type must be specified");
    }
    return new RoutineChange.CreateAggregate(orReplace, name, parameters, state, functions, values);
  }

  /// Reads a function name, which scripts also write as a string or with argument types.
  SqlIdentifier supportFunction() throws ParseException {
    SqlIdentifier name =
        in.peek(1).image.startsWith("'")
            ? new SqlIdentifier(statements.string(), SqlParserPos.ZERO)
            : statements.routineName();
    if (in.at(LPAREN)) {
      var _ = signatures.parameters();
    }
    return name;
  }

  void skipValue() {
    for (int depth = 0; !in.at(EOF) && (depth > 0 || !(in.at(COMMA) || in.at(RPAREN))); in.next()) {
      depth += in.at(LPAREN) ? 1 : in.at(RPAREN) ? -1 : 0;
    }
  }

  Statement alter(Word word) throws ParseException {
    Name routine = signatures.name(word);
    if (word != Word.OPERATOR && in.accept("rename", "to")) {
      return new Ddl.DefineRoutine(new RoutineChange.Rename(routine, statements.word()));
    }
    if (in.accept("owner", "to")) {
      return new Ddl.DefineRoutine(
          new RoutineChange.SetOwner(routine, new RoleParser(statements).role()));
    }
    if (in.accept("set", "schema")) {
      return new Ddl.DefineRoutine(new RoutineChange.SetSchema(routine, statements.name()));
    }
    if (word == Word.OPERATOR) {
      throw in.unsupported("ALTER OPERATOR other than OWNER TO and SET SCHEMA", in.peek(1));
    }
    do {
      option(false);
    } while (!in.accept("restrict") && !in.at(EOF));
    return new Ddl.DefineRoutine(new RoutineChange.SetOptions(routine, options()));
  }

  Statement drop(Word word) throws ParseException {
    boolean ifExists = statements.ifExists();
    return new Ddl.DefineRoutine(
        new RoutineChange.Drop(signatures.names(word), ifExists, statements.cascade()));
  }

  Statement comment(Word word) throws ParseException {
    Name routine = signatures.name(word);
    in.expect("is");
    return new Ddl.DefineRoutine(
        new RoutineChange.Comment(routine, in.accept("null") ? null : statements.string()));
  }
}
