package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.TABLE;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.Reindex.Scope;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;

/// CHECK TABLE and REINDEX.
final class RepairParser {
  private final StatementParser statements;
  private final QueryParser in;
  private boolean concurrently;
  private boolean verbose;

  RepairParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement checkTable() throws ParseException {
    in.next();
    in.expect(TABLE);
    return new Utility.CheckTable(statements.names());
  }

  Statement reindex() throws ParseException {
    in.next();
    if (in.accept(LPAREN)) {
      do {
        option();
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    SqlToken word = in.next();
    Scope scope =
        switch (word.value) {
          case "index" -> Scope.INDEX;
          case "table" -> Scope.TABLE;
          case "schema" -> Scope.SCHEMA;
          case "database" -> Scope.DATABASE;
          case "system" -> Scope.SYSTEM;
          default -> throw in.syntaxError(word);
        };
    concurrently |= in.accept("concurrently");
    boolean unnamed = in.at(EOF) && (scope == Scope.DATABASE || scope == Scope.SYSTEM);
    return new Ddl.Reindex(scope, unnamed ? null : statements.name(), concurrently, verbose);
  }

  private void option() {
    SqlToken name = in.next();
    switch (name.value) {
      case "concurrently" -> concurrently = flag(name);
      case "verbose" -> verbose = flag(name);
      case "tablespace" -> {
        if (!statements.optionValue().equals("pg_default")) {
          throw in.unsupported("REINDEX into another tablespace", name);
        }
      }
      default -> throw in.invalid("unrecognized REINDEX option \"" + name.value + "\"", name);
    }
  }

  private boolean flag(SqlToken name) {
    return switch (in.at(COMMA) || in.at(RPAREN) ? "true" : statements.optionValue()) {
      case "true", "on", "1" -> true;
      case "false", "off", "0" -> false;
      default -> throw in.invalid(name.value + " requires a Boolean value", name);
    };
  }
}
