package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.lexer.SqlToken;

/// The places where PostgreSQL takes a key word for a name.
///
/// Every word without a token of its own is a name everywhere. That is more than PostgreSQL allows
/// for words such as `binary` and `coalesce`, and schemas of earlier releases rely on it.
final class KeyWords {
  private KeyWords() {}

  /// Whether the word is reserved, but may name a function, a parameter, a type or a role.
  static boolean isTypeOrFunctionName(SqlToken token) {
    return switch (token.kind) {
      case CROSS, CURRENT_SCHEMA, FULL, ILIKE, INNER, IS, ISNULL, JOIN, LEFT, LIKE -> true;
      case NATURAL, NOTNULL, OUTER, OVERLAPS, RIGHT, SIMILAR, TABLESAMPLE -> true;
      default -> false;
    };
  }

  /// Whether the word may name a column or a table, but no function, because a parenthesis behind
  /// it has a meaning of its own.
  static boolean isNoFunctionName(SqlToken token) {
    return token.is("between") || token.is("exists") || token.is("row") || token.is("values");
  }

  /// Whether the token may be the alias of a select item without AS.
  static boolean isBareLabel(SqlToken token) {
    return switch (token.kind) {
      case ARRAY, AS, CREATE, EXCEPT, FETCH, FOR, FROM, GRANT, GROUP, HAVING, INTERSECT -> false;
      case INTO, ISNULL, LIMIT, NOTNULL, OFFSET, ON, ORDER, OVERLAPS, RETURNING, TO -> false;
      case UNION, WHERE, WINDOW, WITH -> false;
      default -> token.kind == IDENT || token.kind >= ALL;
    };
  }

  /// Whether the token may stand right behind a select list.
  static boolean endsSelectList(SqlToken token) {
    return switch (token.kind) {
      case EOF, RPAREN, INTO, FROM, WHERE, GROUP, HAVING, WINDOW, UNION, INTERSECT, EXCEPT -> true;
      case ORDER, LIMIT, OFFSET, FETCH, FOR, ON, RETURNING, WITH, CREATE, GRANT -> true;
      default -> false;
    };
  }
}
