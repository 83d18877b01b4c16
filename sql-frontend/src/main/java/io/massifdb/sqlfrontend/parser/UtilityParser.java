package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// TRUNCATE, COPY, LOCK, COMMENT, ANALYZE and other upkeep, LISTEN and NOTIFY.
final class UtilityParser {
  private final StatementParser statements;
  private final QueryParser in;

  UtilityParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement statement(String verb) throws ParseException {
    in.next();
    return switch (verb) {
      case "truncate" -> truncate();
      case "copy" -> copy();
      case "lock" -> lock();
      case "comment" -> comment();
      case "grant" -> new GrantParser(statements).grant(false, false);
      case "revoke" -> new GrantParser(statements).grant(true, false);
      case "analyze", "analyse" -> new MaintenanceParser(statements).analyze();
      case "vacuum" -> new MaintenanceParser(statements).vacuum();
      case "cluster" -> new MaintenanceParser(statements).cluster();
      case "checkpoint" -> new MaintenanceParser(statements).checkpoint();
      case "listen" -> new Utility.Listen(statements.word());
      case "unlisten" -> new Utility.Unlisten(in.accept(STAR) ? null : statements.word());
      case "notify" -> {
        String channel = statements.word();
        yield new Utility.Notify(channel, in.accept(COMMA) ? statements.string() : "");
      }
      default -> throw new AssertionError("not a utility statement: " + verb);
    };
  }

  private Statement truncate() throws ParseException {
    in.accept(TABLE);
    List<SqlIdentifier> tables = new ArrayList<>();
    do {
      tables.add(statements.relation());
    } while (in.accept(COMMA));
    boolean restart = in.accept("restart", "identity");
    if (!restart) {
      in.accept("continue", "identity");
    }
    return new Ddl.Truncate(tables, restart, statements.cascade());
  }

  private Statement copy() throws ParseException {
    SqlIdentifier table = null;
    Statement query = null;
    String querySql = "";
    AsOf past = null;
    List<SqlIdentifier> columns = List.of();
    Map<String, String> options = new LinkedHashMap<>();
    if (in.peek(2).kind == IDENT && in.accept("binary")) {
      options.put("format", "binary");
    }
    if (in.accept(LPAREN)) {
      SqlToken first = in.peek(1);
      query = statements.statement();
      querySql = statements.sourceText(in.textSince(first));
      in.expect(RPAREN);
    } else {
      table = statements.name();
      past = in.asOf(null);
      columns = statements.optionalColumnList();
      past = in.asOf(past);
    }
    boolean from = in.accept(FROM);
    if (!from) {
      in.expect(TO);
    }
    if (from && past != null) {
      throw in.unsupported("COPY FROM with AS OF SYSTEM TIME", in.peek(0));
    }
    if (from && query != null) {
      throw in.syntaxError(in.peek(0));
    }
    if (!in.accept("stdin") && !in.accept("stdout")) {
      throw in.unsupported("COPY with a file or program on the server", in.peek(1));
    }
    if (in.accept("using", "delimiters")) {
      options.put("delimiter", statements.string());
    }
    in.accept(WITH);
    if (in.accept(LPAREN)) {
      do {
        String name = in.next().value;
        boolean bare = in.at(COMMA) || in.at(RPAREN);
        if (name.startsWith("force_") && !in.at(LPAREN) && !in.at(STAR)) {
          throw SqlException.invalidParameter(
              "argument to option \"" + name + "\" must be a list of column names");
        }
        // Without this check, the text `true` would stand for NULL or for the default.
        if (bare && (name.equals("null") || name.equals("default"))) {
          throw in.invalid(name + " requires a parameter", in.peek(0));
        }
        options.merge(name, bare ? "true" : optionValue(), StatementParser::requireNoConflict);
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    } else {
      oldCopyOptions(options);
    }
    Statement.Expression where = query == null && in.accept(WHERE) ? copyCondition(from) : null;
    return new Utility.Copy(table, columns, query, querySql, from, options, past, where);
  }

  private Statement.Expression copyCondition(boolean from) throws ParseException {
    if (!from) {
      throw in.invalid("WHERE clause not allowed with COPY TO", in.peek(0));
    }
    return statements.expression("COPY FROM WHERE condition");
  }

  private String optionValue() {
    if (!in.accept(LPAREN)) {
      return in.accept(STAR) ? "*" : statements.optionValue();
    }
    List<String> values = new ArrayList<>();
    do {
      values.add(statements.optionValue());
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return String.join(",", values);
  }

  private void oldCopyOptions(Map<String, String> options) {
    while (!in.at(EOF) && !in.at(WHERE)) {
      SqlToken option = in.next();
      switch (option.value) {
        case "binary", "csv" ->
            options.merge("format", option.value, StatementParser::requireNoConflict);
        case "force" -> forcedColumns(options);
        case "header", "freeze" ->
            options.merge(option.value, "true", StatementParser::requireNoConflict);
        case "delimiter", "delimiters", "null", "quote", "escape", "encoding" -> {
          in.accept(AS);
          String name = option.value.equals("delimiters") ? "delimiter" : option.value;
          options.merge(name, statements.string(), StatementParser::requireNoConflict);
        }
        default -> throw in.syntaxError(option);
      }
    }
  }

  /// FORCE QUOTE, FORCE NOT NULL or FORCE NULL, whose first word is read.
  private void forcedColumns(Map<String, String> options) {
    String name =
        in.accept("quote") ? "force_quote" : in.accept(NOT) ? "force_not_null" : "force_null";
    if (!name.equals("force_quote")) {
      in.expect(NULL);
    }
    List<String> columns = new ArrayList<>();
    do {
      columns.add(in.accept(STAR) ? "*" : in.expect(IDENT).value);
    } while (in.accept(COMMA));
    options.merge(name, String.join(",", columns), StatementParser::requireNoConflict);
  }

  private Statement lock() throws ParseException {
    in.accept(TABLE);
    List<SqlIdentifier> tables = new ArrayList<>();
    do {
      tables.add(statements.relation());
    } while (in.accept(COMMA));
    StringBuilder mode = new StringBuilder();
    if (in.accept(IN)) {
      while (!in.word(1, "mode")) {
        if (in.at(EOF)) {
          throw in.syntaxError(in.peek(1));
        }
        mode.append(mode.isEmpty() ? "" : " ").append(in.next().value);
      }
      in.expect("mode");
    }
    String name = mode.isEmpty() ? "access exclusive" : mode.toString();
    return new Utility.LockTable(tables, name, in.accept("nowait"));
  }

  private Statement comment() throws ParseException {
    in.expect(ON);
    RoutineChange.Word routine = SignatureParser.word(in.peek(1));
    if (routine != null
        && !(in.word(1, "operator") && (in.word(2, "class") || in.word(2, "family")))) {
      in.next();
      return new RoutineParser(statements).comment(routine);
    }
    if (in.accept("cast")) {
      List<SqlType> types = List.of(new TypeParser(statements).castTypes());
      return comment(
          "cast", new SqlIdentifier(types.getFirst().displayName(), SqlParserPos.ZERO), types);
    }
    if ((in.word(1, "transform") && in.word(2, "for"))
        || (in.word(1, "foreign") && in.word(2, "table"))) {
      throw in.unsupported(
          "COMMENT ON " + (in.word(1, "foreign") ? "FOREIGN TABLE" : "TRANSFORM"), in.peek(1));
    }
    if (in.accept("large", "object")) {
      SqlIdentifier oid = new SqlIdentifier(Long.toString(statements.integer()), SqlParserPos.ZERO);
      return comment("large object", oid, List.of());
    }
    if (in.accept("foreign", "table") || in.accept("transform", "for")) {
      throw in.unsupported(
          in.word(0, "for") ? "COMMENT ON TRANSFORM" : "COMMENT ON FOREIGN TABLE", in.peek(0));
    }
    StringBuilder kind = new StringBuilder(in.next().value);
    while (in.peek(2).kind == IDENT && in.peek(1).kind == IDENT && !in.peek(1).quoted) {
      kind.append(' ').append(in.next().value);
    }
    SqlIdentifier name = statements.name();
    if (in.accept(ON)) {
      if (in.word(1, "domain") && in.peek(2).kind == IDENT) {
        kind.insert(0, in.next().value + " ");
      }
      name = statements.name().plus(name.getSimple(), name.getParserPosition());
    } else if (in.accept(USING)) {
      statements.word();
    } else if (in.at(LPAREN)) {
      throw in.unsupported("COMMENT ON " + kind, in.peek(1));
    }
    return comment(kind.toString(), name, List.of());
  }

  private Statement comment(String kind, SqlIdentifier name, List<SqlType> types)
      throws ParseException {
    in.expect(IS);
    String text = in.accept(NULL) ? "" : statements.string();
    return new Ddl.Comment(kind, name, types, text.isEmpty() ? null : text);
  }
}
