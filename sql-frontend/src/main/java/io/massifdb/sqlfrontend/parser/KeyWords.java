package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.text.Texts;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import java.util.Set;

/// The places where PostgreSQL takes a key word for a name.
///
/// The grammar reads each word without a token of its own as a name everywhere. Where PostgreSQL
/// does not, the parser notes it as misplaced, and [SqlParser#parseNew] refuses the text. The words
/// that PostgreSQL has reserved since version 16 stay names, because dumps of 15 do not quote them.
final class KeyWords {
  /// The words of [#isTypeOrFunctionName] that the lexer may give as identifiers.
  private static final Set<String> OF_TYPES_AND_FUNCTIONS =
      words("authorization binary collation concurrently freeze left right verbose");

  // The next three sets hold the words that may name a column, but no user's function or type.

  private static final Set<String> BUILT_IN_TYPES =
      words(
          """
          bigint bit boolean char character dec decimal float int integer interval national nchar
          numeric real smallint time timestamp varchar
          """);

  private static final Set<String> BUILT_IN_CALLS =
      words(
          """
          coalesce extract greatest grouping least normalize nullif overlay position substring treat
          trim xmlconcat xmlelement xmlexists xmlforest xmlparse xmlpi xmlroot xmlserialize xmltable
          """);

  private static final Set<String> OF_COLUMNS_ONLY =
      words("between exists inout none out precision row setof values xmlattributes xmlnamespaces");

  private static final Set<String> LABELS_BEHIND_AS =
      words(
          """
          char character day filter hour minute month over precision second varying within without
          year
          """);

  private KeyWords() {}

  private static Set<String> words(String text) {
    return Set.copyOf(Texts.words(text));
  }

  private static boolean isIn(Set<String> words, SqlToken token) {
    return !token.quoted && words.contains(token.value);
  }

  /// Whether the word is reserved, but may name a function, a parameter, a type or a role.
  static boolean isTypeOrFunctionName(SqlToken token) {
    return switch (token.kind) {
      case CROSS, CURRENT_SCHEMA, FULL, ILIKE, INNER, IS, ISNULL, JOIN, LEFT, LIKE -> true;
      case NATURAL, NOTNULL, OUTER, OVERLAPS, RIGHT, SIMILAR, TABLESAMPLE -> true;
      default -> isIn(OF_TYPES_AND_FUNCTIONS, token);
    };
  }

  /// Whether the word names nothing without quotes.
  static boolean isReserved(SqlToken token) {
    return token.kind >= ALL && !isTypeOrFunctionName(token);
  }

  /// Whether the word may be the name of a user's routine or of a parameter.
  static boolean mayNameRoutine(SqlToken token) {
    return !isReserved(token) && mayBeCalled(token) && mayBeginType(token);
  }

  static boolean mayBeCalled(SqlToken token) {
    return !isIn(BUILT_IN_TYPES, token) && !isIn(OF_COLUMNS_ONLY, token);
  }

  static boolean mayBeginType(SqlToken token) {
    return !isIn(BUILT_IN_CALLS, token) && !isIn(OF_COLUMNS_ONLY, token);
  }

  /// Whether the word, which has no token of its own, needs AS to be the alias of a select item.
  static boolean needsAs(SqlToken token) {
    return isIn(LABELS_BEHIND_AS, token);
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
