package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// EXCLUDE [USING method] (element WITH operator, ...) and the clauses of its index.
final class ExclusionParser {
  private ExclusionParser() {}

  static Ddl.TableConstraint.Exclusion parse(
      @Nullable SqlIdentifier name, StatementParser statements, Supplier<ForeignKey.Timing> timing)
      throws ParseException {
    QueryParser in = statements.in;
    DdlParser ddl = new DdlParser(statements);
    in.expect("exclude");
    String method = in.accept(USING) ? statements.word() : "btree";
    List<Statement.IndexElement> elements = new ArrayList<>();
    List<String> operators = new ArrayList<>();
    in.expect(LPAREN);
    do {
      elements.add(ddl.indexElement(IndexMethod.isUnordered(method)));
      in.expect(WITH);
      operators.add(operator(statements));
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    List<SqlIdentifier> include = in.accept("include") ? statements.columnList() : List.of();
    Map<String, String> options =
        in.accept(WITH) ? statements.ignored.storageParameters() : Map.of();
    if (in.accept(USING)) {
      in.expect("index");
      in.expect("tablespace");
      statements.ignored.tablespace();
    }
    Statement.Expression where = null;
    if (in.accept(WHERE)) {
      in.expect(LPAREN);
      where = statements.expression("index predicate");
      in.expect(RPAREN);
    }
    return new Ddl.TableConstraint.Exclusion(
        name, method, elements, operators, include, options, where, timing.get());
  }

  /// A symbol, or OPERATOR(schema.symbol).
  private static String operator(StatementParser statements) throws ParseException {
    QueryParser in = statements.in;
    boolean spelledOut = in.accept("operator");
    if (spelledOut) {
      in.expect(LPAREN);
      while (in.peek(2).kind == DOT) {
        in.next();
        in.next();
      }
    }
    SqlToken symbol = in.peek(1);
    if (!symbol.image.matches("[-+*/<>=~!@#%^&|`?]+")) {
      throw in.syntaxError(symbol);
    }
    in.next();
    if (spelledOut) {
      in.expect(RPAREN);
    }
    return symbol.image.equals("!=") ? "<>" : symbol.image;
  }
}
