package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Scrolling;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Query;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Parses EXPLAIN, PREPARE, EXECUTE, DEALLOCATE and cursor statements.
final class CursorParser {
  private static final Set<String> EXPLAIN_SWITCHES =
      Set.of(
          "analyze",
          "buffers",
          "costs",
          "generic_plan",
          "memory",
          "settings",
          "summary",
          "timing",
          "verbose",
          "wal");

  private final StatementParser statements;
  private final QueryParser in;

  CursorParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement statement(String verb) throws ParseException {
    in.next();
    return switch (verb) {
      case "explain" -> explain();
      case "prepare" -> prepare();
      case "execute" -> execute();
      case "deallocate" -> {
        if (in.peek(2).kind != QueryParser.EOF) {
          in.accept("prepare");
        }
        yield new Utility.Deallocate(in.accept(ALL) ? null : statements.word());
      }
      case "declare" -> declare();
      case "close" -> new Utility.CloseCursor(in.accept(ALL) ? null : statements.word());
      default -> fetch(verb.equals("move"));
    };
  }

  private Statement explain() throws ParseException {
    Map<String, String> options = new LinkedHashMap<>();
    if (in.at(LPAREN) && !in.queryInParentheses()) {
      in.next();
      do {
        String name = in.accept(ANALYSE) ? "analyze" : in.next().value;
        boolean bare = in.at(COMMA) || in.at(RPAREN);
        String value = bare ? "true" : statements.optionValue();
        options.put(
            name,
            EXPLAIN_SWITCHES.contains(name)
                ? Boolean.toString(IgnoredOptions.isOn(name, value))
                : value);
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    } else {
      if (in.accept(ANALYZE) || in.accept(ANALYSE)) {
        options.put("analyze", "true");
      }
      if (in.accept("verbose")) {
        options.put("verbose", "true");
      }
    }
    boolean on = Boolean.parseBoolean(options.remove("analyze"));
    SqlToken first = in.peek(1);
    Statement statement = statements.statement();
    var _ = statements.heldText(first);
    return new Utility.Explain(statement, on, options);
  }

  private Statement prepare() throws ParseException {
    if (in.word(1, "transaction") && in.peek(2).kind == QueryParser.SCONST) {
      in.expect("transaction");
      return new Utility.PrepareTransaction(statements.string());
    }
    String name = statements.word();
    List<SqlType> types = new ArrayList<>();
    if (in.accept(LPAREN)) {
      do {
        types.add(TypeNames.read(in).type());
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    in.expect(AS);
    SqlToken first = in.peek(1);
    Statement statement = statements.statement();
    return new Utility.Prepare(name, types, statement, statements.heldText(first));
  }

  private Statement execute() throws ParseException {
    String name = statements.word();
    List<Statement.Expression> arguments = new ArrayList<>();
    if (in.accept(LPAREN)) {
      do {
        arguments.add(statements.expression("EXECUTE parameter"));
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    return new Utility.Execute(name, arguments);
  }

  private Statement declare() throws ParseException {
    String name = statements.word();
    boolean scroll = false;
    boolean noScroll = false;
    boolean binary = false;
    boolean hold = false;
    boolean insensitive = false;
    boolean asensitive = false;
    while (!in.word(1, "cursor")) {
      if (in.accept("binary")) {
        binary = true;
      } else if (in.accept("no")) {
        in.expect("scroll");
        noScroll = true;
      } else if (in.accept("scroll")) {
        scroll = true;
      } else if (in.accept("insensitive")) {
        insensitive = true;
      } else {
        in.expect("asensitive");
        asensitive = true;
      }
    }
    if (insensitive && asensitive) {
      throw new SqlException(
          SqlState.INVALID_CURSOR_DEFINITION, "cannot specify both ASENSITIVE and INSENSITIVE");
    }
    if (scroll && noScroll) {
      throw new SqlException(
          SqlState.INVALID_CURSOR_DEFINITION, "cannot specify both SCROLL and NO SCROLL");
    }
    in.expect("cursor");
    if (in.accept(WITH)) {
      in.expect("hold");
      hold = true;
    } else if (in.accept("without")) {
      in.expect("hold");
    }
    in.expect(FOR);
    SqlToken first = in.peek(1);
    Query query = statements.query();
    if ((hold || scroll || insensitive) && !query.node().locks().isEmpty()) {
      String clause = query.node().locks().getFirst().lock().clause();
      throw hold || scroll
          ? new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "DECLARE %s ... %s is not supported"
                  .formatted(hold ? "CURSOR WITH HOLD" : "SCROLL CURSOR", clause))
          : new SqlException(
              SqlState.INVALID_CURSOR_DEFINITION,
              "DECLARE INSENSITIVE CURSOR ... %s is not valid".formatted(clause));
    }
    Scrolling scrolling =
        scroll || noScroll || !query.node().locks().isEmpty()
            ? Scrolling.of(scroll)
            : Scrolling.WHILE_SMALL;
    return new Utility.DeclareCursor(
        name, scrolling, hold, binary, query, statements.heldText(first));
  }

  private Statement fetch(boolean move) throws ParseException {
    String direction = "forward";
    long count = 1;
    SqlToken first = in.peek(1);
    // The last word is the cursor, whatever it is called.
    switch (first.quoted || in.peek(2).kind == QueryParser.EOF ? "" : first.value) {
      case "next" -> in.next();
      case "prior" -> {
        in.next();
        direction = "backward";
      }
      case "first" -> {
        in.next();
        direction = "absolute";
      }
      case "last" -> {
        in.next();
        direction = "absolute";
        count = -1;
      }
      case "absolute", "relative" -> {
        direction = in.next().value;
        count = statements.integer();
      }
      case "forward", "backward" -> {
        direction = in.next().value;
        count = count();
      }
      default -> count = count();
    }
    if (!in.accept(FROM)) {
      in.accept(IN);
    }
    return new Utility.Fetch(statements.word(), direction, count, move);
  }

  private long count() {
    if (in.accept(ALL)) {
      return Long.MAX_VALUE;
    }
    return in.at(ICONST) || in.at(MINUS) || in.at(PLUS) ? statements.integer() : 1;
  }
}
