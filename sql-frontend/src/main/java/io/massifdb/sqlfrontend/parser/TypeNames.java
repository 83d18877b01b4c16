package io.massifdb.sqlfrontend.parser;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.bit.BitType;
import io.massifdb.expression.datatype.embedding.EmbeddingType;
import io.massifdb.expression.type.IntervalFields;
import io.massifdb.expression.type.OmittedNames;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import java.util.ArrayList;
import java.util.List;

/// Reads type names, with their schema, modifiers, time zone words and `[]`.
final class TypeNames {
  /// @param serial whether it was serial, bigserial or smallserial; the type is the integer then
  record Read(SqlType type, boolean serial) {}

  private TypeNames() {}

  static Read read(QueryParser in) {
    in.allowFunctionName();
    SqlToken first = in.next();
    if (first.is("setof") && in.at(MassifGrammarConstants.IDENT)) {
      throw in.unsupported("SETOF outside of the result of a function", first);
    }
    if (first.kind != MassifGrammarConstants.IDENT || first.is("between")) {
      throw in.syntaxError(first);
    }
    return readAfter(in, first);
  }

  /// Reads the rest of a type name whose first word is already consumed.
  static Read readAfter(QueryParser in, SqlToken first) {
    in.checkWord(first, KeyWords.mayBeginType(first));
    Read read = element(in, first);
    SqlType type = read.type();
    if (in.accept(MassifGrammarConstants.ARRAY)) {
      type = SqlType.declaredArray(type);
      if (in.accept(MassifGrammarConstants.LBRACKET)) {
        in.expect(MassifGrammarConstants.ICONST);
        in.expect(MassifGrammarConstants.RBRACKET);
      }
      return new Read(type, false);
    }
    boolean array = false;
    while (in.at(MassifGrammarConstants.LBRACKET)
        && (in.peek(2).kind == MassifGrammarConstants.RBRACKET
            || (in.peek(2).kind == MassifGrammarConstants.ICONST
                && in.peek(3).kind == MassifGrammarConstants.RBRACKET))) {
      in.next();
      in.accept(MassifGrammarConstants.ICONST);
      in.expect(MassifGrammarConstants.RBRACKET);
      array = true;
    }
    return array ? new Read(SqlType.declaredArray(type), false) : read;
  }

  private static Read element(QueryParser in, SqlToken first) {
    SqlToken word = first;
    List<String> parts = new ArrayList<>(List.of(first.value));
    while (in.at(MassifGrammarConstants.DOT)) {
      in.next();
      word = in.expect(MassifGrammarConstants.IDENT);
      parts.add(word.value);
    }
    boolean qualified = parts.size() > 1;
    String name = word.value;
    if (qualified && !SystemSchemas.isSystem(parts.get(parts.size() - 2))) {
      return new Read(modified(in, SqlType.named(parts)), false);
    }
    if (word.quoted) {
      return new Read(modified(in, named(in, word, name, parts)), false);
    }
    return switch (name) {
      case "serial", "serial4" -> new Read(SqlType.INT4, true);
      case "bigserial", "serial8" -> new Read(SqlType.INT8, true);
      case "smallserial", "serial2" -> new Read(SqlType.INT2, true);
      case "double" ->
          new Read(in.accept("precision") ? SqlType.FLOAT8 : SqlType.named(parts), false);
      case "character", "char", "nchar", "national" ->
          new Read(character(in, name, qualified), false);
      case "varchar" -> new Read(withLength(in, SqlType.VARCHAR), false);
      case "float" -> new Read(floating(in), false);
      case "time", "timestamp" -> new Read(dateTime(in, name), false);
      case "interval" -> new Read(intervalFields(in, SqlType.INTERVAL), false);
      case "bit" -> new Read(bits(in, qualified), false);
      default -> new Read(modified(in, named(in, word, name, parts)), false);
    };
  }

  /// Returns a built-in type, or an unresolved name to look up in the catalog.
  private static SqlType named(QueryParser in, SqlToken word, String name, List<String> parts) {
    SqlType type = CatalogTypes.builtIn(name);
    if (type == null || (parts.size() == 1 && mayBeOfUser(in, word, type))) {
      return SqlType.named(parts);
    }
    if (type.kind() == TypeKind.ANYARRAY) {
      return SqlType.named(parts); // The binder accepts it in a cast, and nothing else finds it.
    }
    if (type.kind().isPolymorphic()) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, "type \"" + name + "\" does not exist")
          .withPosition(in.position(word));
    }
    return type;
  }

  /// Whether the search path decides between this built-in type and a user's of the same name. A
  /// stored text refers to users' types by id, and they take no modifiers. An extension's type with
  /// modifiers is still looked up, because the database may lack it.
  private static boolean mayBeOfUser(QueryParser in, SqlToken word, SqlType builtIn) {
    if (word.stored
        || (in.at(MassifGrammarConstants.LPAREN) && !builtIn.kind().isEmbedding())
        || (!word.quoted && TypeSpelling.isKeyWord(word.value))) {
      return false;
    }
    boolean pseudo = builtIn.kind().category() == 'P' || builtIn.kind() == TypeKind.UNKNOWN;
    return !pseudo || CatalogTypes.listed(word.value) == null;
  }

  private static SqlType character(QueryParser in, String name, boolean qualified) {
    if (qualified && name.equals("char")) {
      return SqlType.INTERNAL_CHAR;
    }
    if (name.equals("national")) {
      in.next();
    }
    if (in.accept("varying")) {
      return withLength(in, SqlType.VARCHAR);
    }
    SqlType type = withLength(in, SqlType.CHAR);
    // As the type of a constant, `char` has no length.
    return type.precision() < 0 && !in.at(MassifGrammarConstants.SCONST)
        ? SqlType.character(1)
        : type;
  }

  private static SqlType bits(QueryParser in, boolean qualified) {
    boolean varying = in.accept("varying");
    SqlType type = withLength(in, SqlType.of(varying ? TypeKind.VARBIT : TypeKind.BIT));
    boolean hasLength =
        varying || qualified || type.precision() >= 0 || in.at(MassifGrammarConstants.SCONST);
    return hasLength ? type : new SqlType(TypeKind.BIT, 1, -1, null);
  }

  private static SqlType withLength(QueryParser in, SqlType type) {
    if (!in.at(MassifGrammarConstants.LPAREN)) {
      return type;
    }
    SqlToken at = in.peek(2);
    int length = soleModifier(in);
    String name = type.kind() == TypeKind.CHAR ? "char" : type.kind().catalogName();
    int lengthMax = type.kind().category() == 'V' ? BitType.LENGTH_MAX : 10_485_760;
    if (length < 1) {
      throw invalidModifier(in, at, "length for type " + name + " must be at least 1");
    }
    if (length > lengthMax) {
      throw invalidModifier(in, at, "length for type " + name + " cannot exceed " + lengthMax);
    }
    return new SqlType(type.kind(), length, -1, null);
  }

  private static SqlException invalidModifier(QueryParser in, SqlToken at, String message) {
    return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message)
        .withPosition(in.position(at));
  }

  private static SqlType floating(QueryParser in) {
    if (!in.at(MassifGrammarConstants.LPAREN)) {
      return SqlType.FLOAT8;
    }
    SqlToken at = in.peek(2);
    int bits = precision(in);
    if (bits < 1) {
      throw invalidModifier(in, at, "precision for type float must be at least 1 bit");
    }
    if (bits > 53) {
      throw invalidModifier(in, at, "precision for type float must be less than 54 bits");
    }
    return bits <= 24 ? SqlType.FLOAT4 : SqlType.FLOAT8;
  }

  private static SqlType dateTime(QueryParser in, String name) {
    int precision = in.at(MassifGrammarConstants.LPAREN) ? precision(in) : -1;
    boolean zone = false;
    if (in.at(MassifGrammarConstants.WITH) && in.word(2, "time")) {
      in.next();
      in.next();
      in.expect("zone");
      zone = true;
    } else if (in.word(1, "without") && in.word(2, "time")) {
      in.next();
      in.next();
      in.expect("zone");
    }
    TypeKind kind =
        name.equals("time")
            ? zone ? TypeKind.TIMETZ : TypeKind.TIME
            : zone ? TypeKind.TIMESTAMPTZ : TypeKind.TIMESTAMP;
    return new SqlType(kind, Math.min(precision, 6), -1, null);
  }

  /// Reads the fields and precision after INTERVAL, or after an interval literal's string.
  static SqlType intervalFields(QueryParser in, SqlType type) {
    if (in.at(MassifGrammarConstants.LPAREN)) {
      return interval(precision(in), IntervalFields.ALL);
    }
    if (!atIntervalField(in.peek(1))) {
      return type;
    }
    SqlToken first = in.next();
    SqlToken last = first;
    if (in.at(MassifGrammarConstants.TO) && atIntervalField(in.peek(2))) {
      in.next();
      last = in.next();
    }
    int fields = IntervalFields.of(first.value, last.value);
    if (fields == IntervalFields.ALL) {
      throw in.syntaxError(last);
    }
    boolean precise = last.value.equals("second") && in.at(MassifGrammarConstants.LPAREN);
    return interval(precise ? precision(in) : -1, fields);
  }

  private static boolean atIntervalField(SqlToken token) {
    return token.kind == MassifGrammarConstants.IDENT
        && !token.quoted
        && IntervalFields.isField(token.value);
  }

  private static SqlType interval(int precision, int fields) {
    return new SqlType(TypeKind.INTERVAL, Math.min(precision, 6), fields, null);
  }

  private static SqlType modified(QueryParser in, SqlType type) {
    SqlType meant =
        type.user() instanceof UserType.Name name ? SqlType.fromName(name.parts().getLast()) : type;
    if (meant != null && meant.kind().isEmbedding() && in.at(MassifGrammarConstants.LPAREN)) {
      SqlToken word = in.peek(0);
      List<Integer> modifiers = modifiers(in);
      try {
        return type.withPrecision(EmbeddingType.declaredDimensions(modifiers, meant.kind()));
      } catch (SqlException invalid) {
        throw invalid.withPosition(in.position(word));
      }
    }
    if (type.user() instanceof UserType.Name name && in.at(MassifGrammarConstants.LPAREN)) {
      if (OmittedNames.isType(name.parts())) {
        throw OmittedNames.noType(name.parts(), name.name()).withPosition(in.position(in.peek(0)));
      }
      throw in.unsupported("a modifier of the type \"" + in.peek(0).value + "\"", in.peek(0));
    }
    if (!in.at(MassifGrammarConstants.LPAREN) || in.peek(2).kind != MassifGrammarConstants.ICONST) {
      return type;
    }
    SqlToken at = in.peek(2);
    // Stored definitions of earlier releases may have `text(n)`, which meant `varchar(n)`.
    return switch (type.kind() == TypeKind.TEXT && at.stored ? TypeKind.VARCHAR : type.kind()) {
      case NUMERIC -> {
        List<Integer> modifiers = modifiers(in);
        if (modifiers.size() > 2 && !at.stored) {
          throw invalidModifier(in, at, "invalid NUMERIC type modifier");
        }
        int precision = modifiers.get(0);
        int scale = modifiers.size() > 1 ? modifiers.get(1) : 0;
        if (precision < 1 || precision > 1000) {
          throw invalidModifier(
              in, at, "NUMERIC precision " + precision + " must be between 1 and 1000");
        }
        if (scale < -1000 || scale > 1000) {
          throw invalidModifier(
              in, at, "NUMERIC scale " + scale + " must be between -1000 and 1000");
        }
        yield SqlType.numeric(precision, scale);
      }
      case VARCHAR, CHAR, BIT, VARBIT ->
          withLength(in, type.kind() == TypeKind.TEXT ? SqlType.VARCHAR : type);
      case TIMESTAMPTZ, TIMESTAMP, TIME, TIMETZ ->
          new SqlType(type.kind(), Math.min(precision(in), 6), -1, null);

      default ->
          throw new SqlException(
                  SqlState.SYNTAX_ERROR,
                  "type modifier is not allowed for type \"" + type.kind().catalogName() + "\"")
              .withPosition(in.position(at));
    };
  }

  private static int precision(QueryParser in) {
    SqlToken first = in.peek(2);
    if (first.kind == MassifGrammarConstants.MINUS && !first.stored) {
      throw in.syntaxError(first);
    }
    return soleModifier(in);
  }

  /// A stored definition may have further modifiers, which earlier releases passed over.
  private static int soleModifier(QueryParser in) {
    SqlToken first = in.peek(2);
    List<Integer> modifiers = modifiers(in);
    if (modifiers.size() > 1 && !first.stored) {
      throw in.invalid("this type takes only one modifier", first);
    }
    return modifiers.getFirst();
  }

  private static List<Integer> modifiers(QueryParser in) {
    in.expect(MassifGrammarConstants.LPAREN);
    List<Integer> values = new ArrayList<>();
    do {
      boolean negative = in.accept(MassifGrammarConstants.MINUS);
      SqlToken token = in.expect(MassifGrammarConstants.ICONST);
      try {
        values.add(Integer.parseInt(token.value) * (negative ? -1 : 1));
      } catch (NumberFormatException e) {
        throw in.syntaxError(token);
      }
    } while (in.accept(MassifGrammarConstants.COMMA));
    in.expect(MassifGrammarConstants.RPAREN);
    return values;
  }

  /// Whether a type name followed by a string is next.
  static boolean literalAhead(QueryParser in) {
    SqlToken first = in.peek(1);
    if (first.kind != MassifGrammarConstants.IDENT) {
      return false;
    }
    int i = 2;
    SqlToken word = first;
    while (in.peek(i).kind == MassifGrammarConstants.DOT
        && in.peek(i + 1).kind == MassifGrammarConstants.IDENT) {
      word = in.peek(i + 1);
      i += 2;
    }
    if (in.peek(i).kind == MassifGrammarConstants.SCONST) {
      return true;
    }
    if (word.quoted) {
      return false;
    }
    switch (word.value) {
      case "bit", "varbit", "double", "character", "char", "nchar", "national" -> {
        while (in.peek(i).is("precision")
            || in.peek(i).is("varying")
            || in.peek(i).is("char")
            || in.peek(i).is("character")) {
          i++;
        }
      }
      case "timestamp", "time", "varchar", "numeric", "decimal", "interval", "float", "bpchar" -> {}
      case "timestamptz", "timetz", "dec", "vector", "halfvec" -> {}
      default -> {
        return false;
      }
    }
    if (in.peek(i).kind == MassifGrammarConstants.LPAREN) {
      int j = i + 1;
      while (in.peek(j).kind == MassifGrammarConstants.ICONST
          || in.peek(j).kind == MassifGrammarConstants.COMMA) {
        j++;
      }
      if (in.peek(j).kind != MassifGrammarConstants.RPAREN) {
        return false;
      }
      i = j + 1;
    }
    if (in.peek(i).is("with") || in.peek(i).is("without")) {
      i += 3;
    }
    return in.peek(i).kind == MassifGrammarConstants.SCONST;
  }
}
