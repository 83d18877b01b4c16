package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.expression.json.JsonText;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Column;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Reads one JSON_TABLE, and names the paths that have no name as PostgreSQL does.
final class JsonTableParser {
  private final QueryParser in;
  private final JsonClauses clauses;

  /// Columns and paths share one set of names.
  private final Set<String> names = new HashSet<>();

  private int unnamed;

  JsonTableParser(QueryParser in) {
    this.in = in;
    this.clauses = new JsonClauses(in);
  }

  /// Whether `COLUMNS (` follows an operand within the call ahead, which no plain call can have.
  static boolean ahead(QueryParser in) {
    List<SqlToken> inside = in.directlyIn(in.peek(2));
    for (int i = 1; i < inside.size() - 1; i++) {
      int before = inside.get(i - 1).kind;
      // A parenthesis stands for all that it encloses, and a name behind AS may be a key word.
      boolean endsOperand =
          before < OP || before == LPAREN || (i > 1 && inside.get(i - 2).kind == AS);
      if (endsOperand && inside.get(i).is("columns") && inside.get(i + 1).kind == LPAREN) {
        return true;
      }
    }
    return false;
  }

  /// Reads from the parenthesis on.
  Expr read(SqlToken word) throws ParseException {
    in.expect(LPAREN);
    clauses.operand();
    in.expect(COMMA);
    SqlToken first = in.peek(1);
    if (!(in.Expression() instanceof Expr.Literal path
        && path.kind() == Expr.Literal.Kind.STRING)) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "only string constants are supported in JSON_TABLE path specification")
          .withPosition(in.position(first));
    }
    String name = pathName();
    List<String> passing = clauses.passing();
    Level root = level(path, name);
    boolean raises = raises();
    in.expect(RPAREN);
    if (in.at(WITH) && in.word(2, "ordinality")) {
      throw in.syntaxError(in.peek(1));
    }
    return Expr.Call.of(word.value, clauses.operands, word.beginColumn)
        .withJson(new JsonSyntax.Table(clauses.formats, passing, root, raises));
  }

  private boolean raises() throws ParseException {
    SqlToken first = in.peek(1);
    JsonSyntax.Behavior behavior = clauses.behavior();
    if (behavior == null) {
      return false;
    }
    clauses.expectOnError();
    boolean raises = behavior.kind() == JsonQuery.Behavior.ERROR;
    if (!raises && behavior.kind() != JsonQuery.Behavior.EMPTY_ARRAY) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "invalid ON ERROR behavior")
          .withDetail("Only EMPTY [ ARRAY ] or ERROR is allowed in the top-level ON ERROR clause.")
          .withPosition(in.position(first));
    }
    return raises;
  }

  private String pathName() {
    if (in.accept(AS)) {
      return newName();
    }
    String name;
    do {
      name = "json_table_path_" + unnamed++;
    } while (!names.add(name));
    return name;
  }

  private String newName() {
    SqlToken name = in.expect(IDENT);
    if (!names.add(name.value)) {
      throw new SqlException(
              SqlState.DUPLICATE_ALIAS, "duplicate JSON_TABLE column or path name: " + name.value)
          .withPosition(in.position(name));
    }
    return name.value;
  }

  private Level level(Expr.Literal path, String name) throws ParseException {
    List<Column> columns = new ArrayList<>();
    List<Level> nested = new ArrayList<>();
    in.enter();
    in.expect("columns");
    in.expect(LPAREN);
    do {
      if (in.word(1, "nested") && (in.word(2, "path") || in.peek(2).kind == SCONST)) {
        in.next();
        in.accept("path");
        nested.add(level(path(), pathName()));
      } else {
        columns.add(column(columns));
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    in.leave(path);
    return new Level(path, name, columns, nested);
  }

  private Column column(List<Column> before) throws ParseException {
    SqlToken first = in.peek(1);
    String name = newName();
    Expr.Literal byName = Expr.Literal.string("$." + JsonText.write(name), first.beginColumn);
    if (in.accept("for", "ordinality")) {
      if (before.stream().anyMatch(it -> it.extraction() == null)) {
        throw in.invalid("only one FOR ORDINALITY column is allowed", first);
      }
      return new Column(name, byName, null);
    }
    JsonSyntax.Returning type = clauses.type();
    JsonQuery.Kind kind =
        type.format().isWritten()
            ? JsonQuery.Kind.QUERY
            : in.accept("exists") ? JsonQuery.Kind.EXISTS : JsonQuery.Kind.VALUE;
    Expr.Literal path = in.accept("path") ? path() : byName;
    return new Column(name, path, clauses.extraction(kind, type, true));
  }

  private Expr.Literal path() {
    SqlToken path = in.expect(SCONST);
    return Expr.Literal.string(path.value, path.beginColumn);
  }
}
