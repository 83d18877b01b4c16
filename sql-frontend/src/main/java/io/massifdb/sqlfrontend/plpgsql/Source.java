package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The tokens of a body, and what its parsers have found so far.
final class Source {
  /// The names of the variables that hide others.
  final List<String> shadowing = new ArrayList<>();

  final List<Variable> variables = new ArrayList<>();
  Names names;
  final List<Sql> statements = new ArrayList<>();
  final List<Integer> assigned = new ArrayList<>();
  boolean dynamic;

  private final String text;
  private final List<SqlToken> tokens;
  private final SqlToken end;
  private int at;
  private int lineStart;
  private int line = 1;

  Source(String text, String label) {
    this.text = text;
    this.tokens = Lexer.tokens(text).tokens();
    this.end =
        new SqlToken(MassifGrammarConstants.EOF, " ", "", true, text.length(), text.length());
    this.names = Names.root(label);
  }

  // ---- tokens

  /// @param ahead 0 for the next
  SqlToken peek(int ahead) {
    return at + ahead < tokens.size() && at + ahead >= 0 ? tokens.get(at + ahead) : end;
  }

  SqlToken next() {
    if (atEnd()) {
      throw unexpected();
    }
    return tokens.get(at++);
  }

  boolean atEnd() {
    return at >= tokens.size();
  }

  int mark() {
    return at;
  }

  void reset(int mark) {
    at = mark;
  }

  /// Whether the token is one of these words or symbols.
  boolean isAt(int ahead, String... words) {
    SqlToken token = peek(ahead);
    for (String word : words) {
      if (word.equals("..")
          ? !token.quoted && text.startsWith("..", token.start)
          : !token.quoted && token.value.equals(word)) {
        return true;
      }
    }
    return false;
  }

  boolean at(String... words) {
    return isAt(0, words);
  }

  boolean accept(String... words) {
    boolean found = at(words);
    at += found ? 1 : 0;
    return found;
  }

  String expect(String... words) {
    if (!at(words)) {
      throw unexpected();
    }
    return next().value;
  }

  boolean isName(int ahead) {
    SqlToken token = peek(ahead);
    return token.kind == MassifGrammarConstants.IDENT
        || token.kind == MassifGrammarConstants.PARAM
        || token.is(token.value);
  }

  String name() {
    if (!isName(0)) {
      throw unexpected();
    }
    SqlToken token = next();
    return token.kind == MassifGrammarConstants.PARAM ? token.image : token.value;
  }

  List<String> dottedName() {
    List<String> parts = new ArrayList<>(List.of(name()));
    while (at(".") && isName(1)) {
      next();
      parts.add(name());
    }
    return parts;
  }

  boolean atString() {
    return peek(0).kind == MassifGrammarConstants.SCONST;
  }

  /// Returns the line of the next token. Later calls must not be for earlier tokens.
  int line() {
    for (; lineStart < peek(0).start; lineStart++) {
      line += text.charAt(lineStart) == '\n' ? 1 : 0;
    }
    return line;
  }

  SqlException unexpected() {
    return near("syntax error");
  }

  SqlException near(String message) {
    return syntax(
        message + (atEnd() ? " at end of input" : " at or near \"" + peek(0).image + "\""));
  }

  static SqlException syntax(String message) {
    return new SqlException(SqlState.SYNTAX_ERROR, message);
  }

  // ---- SQL

  /// Goes on to the first of these words outside of parentheses, and returns the text before it.
  String textUntil(String... words) {
    int start = peek(0).start;
    for (int depth = 0; depth > 0 || !at(words); at++) {
      depth += at("(", "[") ? 1 : at(")", "]") ? -1 : 0;
      if (atEnd() || depth < 0 || (at(";") && !isRule(start))) {
        throw depth != 0
            ? near("mismatched parentheses")
            : atEnd()
                ? unexpected()
                : syntax(
                    "missing \""
                        + words[0].toUpperCase(Locale.ROOT)
                        + "\" at end of SQL expression");
      }
    }
    return textSince(start);
  }

  /// Only the actions of a rule have semicolons in parentheses.
  private boolean isRule(int start) {
    return text.regionMatches(true, start, "create", 0, "create".length());
  }

  /// Returns the text from `start` to the end of the last token read.
  String textSince(int start) {
    return text.substring(start, Math.max(start, peek(-1).end));
  }

  /// Reads the bound after `..`. The lexer may have made the dots part of a number.
  Sql upperBound() {
    int start = next().start + 2;
    var _ = textUntil("loop", "by");
    return value(textSince(start));
  }

  Sql expressionUntil(String... words) {
    return value(textUntil(words));
  }

  /// Expressions with commas between them.
  List<Sql> expressionsUntil(String... words) {
    String[] ends = Arrays.copyOf(words, words.length + 1);
    ends[words.length] = ",";
    List<Sql> expressions = new ArrayList<>();
    do {
      expressions.add(expressionUntil(ends));
    } while (accept(","));
    return expressions;
  }

  Sql value(String expression) {
    if (expression.isBlank()) {
      throw near("missing expression");
    }
    return statement("SELECT " + expression);
  }

  /// Checks only the syntax. A well-formed but unsupported statement fails when it runs.
  Sql statement(String sql) {
    try {
      var _ = SqlParser.parseOne(sql);
    } catch (SqlException e) {
      if (e.state().equals(SqlState.SYNTAX_ERROR) || e.state().equals(SqlState.QUERY_CANCELED)) {
        throw e;
      }
    }
    statements.add(new Sql(statements.size(), sql, names));
    return statements.getLast();
  }

  // ---- variables

  /// Adds a variable that no name resolves to.
  Variable hidden(String name, Variable.Type type) {
    Variable variable = new Variable(variables.size(), name, type, false, false, null, null, line);
    variables.add(variable);
    return variable;
  }

  Variable declare(String name, Variable.Type type) {
    Variable variable = hidden(name, type);
    names = names.with(name, variable.slot());
    return variable;
  }

  @Nullable Place find(List<String> name) {
    Variables.Found found = names.find(name, this::mayHaveFields);
    return found == null
        ? null
        : new Place(found.parameter(), List.copyOf(name.subList(found.parts(), name.size())));
  }

  private boolean mayHaveFields(int slot) {
    return !(variables.get(slot).type() instanceof Variable.Type.Named(SqlType type))
        || type.hasFields()
        || type.kind() == TypeKind.RECORD
        || type.user() != null;
  }

  Place place() {
    List<String> name = dottedName();
    Place place = find(name);
    if (place == null) {
      throw syntax("\"" + String.join(".", name) + "\" is not a known variable");
    }
    return place;
  }

  /// A place that is assigned to.
  Place target() {
    Place place = place();
    variables.get(place.slot()).requireWritable();
    assigned.add(place.slot());
    return place;
  }

  List<Place> targets() {
    List<Place> targets = new ArrayList<>();
    do {
      targets.add(target());
    } while (accept(","));
    return targets;
  }
}
