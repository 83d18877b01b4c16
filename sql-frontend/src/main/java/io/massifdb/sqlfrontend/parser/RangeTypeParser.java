package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// The options of CREATE TYPE ... AS RANGE.
final class RangeTypeParser {
  private RangeTypeParser() {}

  static TypeChange read(SqlIdentifier name, StatementParser statements) throws ParseException {
    QueryParser in = statements.in;
    Set<String> seen = new HashSet<>();
    SqlType subtype = null;
    SqlIdentifier collation = null;
    SqlIdentifier multirange = null;
    String operatorClass = null;
    in.expect(LPAREN);
    do {
      SqlToken token = in.next();
      String option = token.image.toLowerCase(Locale.ROOT);
      if (!seen.add(option)) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "conflicting or redundant options");
      }
      in.expect(EQ);
      switch (option) {
        case "subtype" -> subtype = TypeNames.read(in).type();
        case "collation" -> collation = in.CollationName();
        case "multirange_type_name" -> multirange = statements.name();
        case "subtype_opclass" -> operatorClass = List.copyOf(statements.name().names).getLast();
        case "subtype_diff" -> statements.name();
        case "canonical" -> throw in.unsupported("the canonical function of a range type", token);
        default ->
            throw new SqlException(
                SqlState.SYNTAX_ERROR, "type attribute \"" + option + "\" not recognized");
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    if (subtype == null) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "type attribute \"subtype\" is required");
    }
    return new TypeChange.CreateRange(
        name, subtype, collation, multirange, operatorClass, seen.contains("subtype_diff"));
  }
}
