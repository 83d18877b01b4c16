package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.RoutineChange.Name;
import io.massifdb.sqlfrontend.tree.RoutineChange.Parameter;
import io.massifdb.sqlfrontend.tree.RoutineChange.TypeName;
import io.massifdb.sqlfrontend.tree.RoutineChange.Word;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// CREATE OPERATOR, and the names of operators in other statements.
final class OperatorParser {
  private final StatementParser statements;
  private final QueryParser in;

  OperatorParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.next();
    SqlIdentifier symbol = symbol();
    Map<String, TypeName> operands = new HashMap<>();
    SqlIdentifier function = null;
    in.expect(LPAREN);
    do {
      SqlToken word = in.next();
      in.accept(EQ);
      switch (word.value) {
        case "function", "procedure" -> function = new RoutineParser(statements).supportFunction();
        case "leftarg", "rightarg" ->
            operands.put(word.value, new SignatureParser(statements).type());
        case "commutator",
            "negator",
            "restrict",
            "join",
            "hashes",
            "merges",
            "sort1",
            "sort2",
            "ltcmp",
            "gtcmp" -> {
          statements.ignored.add(Ignored.OPERATOR_OPTION.of(word.value.toUpperCase(Locale.ROOT)));
          new RoutineParser(statements).skipValue();
        }
        default -> throw in.syntaxError(word);
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    TypeName right = operands.get("rightarg");
    if (function == null || right == null) {
      throw new SqlException(
          SqlState.INVALID_FUNCTION_DEFINITION,
          "operator "
              + (function == null ? "function" : "right argument type")
              + " must be specified");
    }
    return new Ddl.DefineRoutine(
        new RoutineChange.CreateOperator(name(symbol, operands.get("leftarg"), right), function));
  }

  /// `symbol (left, right)`.
  Name name() throws ParseException {
    SqlIdentifier symbol = symbol();
    SignatureParser types = new SignatureParser(statements);
    in.expect(LPAREN);
    TypeName left = in.accept("none") ? null : types.type();
    in.expect(COMMA);
    TypeName right = types.type();
    in.expect(RPAREN);
    return name(symbol, left, right);
  }

  private static Name name(SqlIdentifier symbol, @Nullable TypeName left, TypeName right) {
    List<TypeName> types = left == null ? List.of(right) : List.of(left, right);
    return new Name(
        Word.OPERATOR, symbol, Each.map(types, it -> new Parameter("", null, it, null)));
  }

  private SqlIdentifier symbol() {
    SqlToken symbol = in.operatorName();
    String name = in.symbol(symbol, false);
    String schema = symbol.schema;
    return new SqlIdentifier(
        schema == null ? List.of(name) : List.of(schema, name), SqlParserPos.ZERO);
  }
}
