package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.routine.RoutineParameter.Mode;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.RoutineChange.Name;
import io.massifdb.sqlfrontend.tree.RoutineChange.Parameter;
import io.massifdb.sqlfrontend.tree.RoutineChange.TypeName;
import io.massifdb.sqlfrontend.tree.RoutineChange.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The names, parameters and types of routines.
final class SignatureParser {
  /// The first two words of a type's name, where the first might be taken for a parameter's.
  private static final Pattern TWO_WORDS =
      Pattern.compile(
          "double precision|(character|char|nchar|bit) varying|national (character|char)"
              + "|interval (year|month|day|hour|minute|second)|time(stamp)? with(out)?");

  private final StatementParser statements;
  private final QueryParser in;

  SignatureParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  /// Returns null unless the token is a kind of routine, such as FUNCTION.
  static @Nullable Word word(SqlToken token) {
    return Stream.of(Word.values()).filter(it -> token.is(it.lowerCase())).findFirst().orElse(null);
  }

  List<Name> names(Word word) throws ParseException {
    List<Name> names = new ArrayList<>();
    do {
      names.add(name(word));
    } while (in.accept(COMMA));
    return names;
  }

  Name name(Word word) throws ParseException {
    if (word == Word.OPERATOR) {
      return new OperatorParser(statements).name();
    }
    SqlIdentifier name = statements.routineName();
    return new Name(word, name, in.at(LPAREN) ? parameters() : null);
  }

  List<Parameter> parameters() throws ParseException {
    List<Parameter> parameters = new ArrayList<>();
    in.expect(LPAREN);
    if (!in.accept(STAR) && !in.at(RPAREN)) {
      do {
        parameters.add(parameter());
      } while (!in.word(1, "order") && in.accept(COMMA));
    }
    if (in.word(1, "order")) {
      throw in.unsupported("an ordered-set aggregate", in.peek(1));
    }
    in.expect(RPAREN);
    return parameters;
  }

  private Parameter parameter() throws ParseException {
    if (in.word(1, "order")) {
      throw in.unsupported("an ordered-set aggregate", in.peek(1));
    }
    Mode mode = mode();
    String name = isNameAhead() ? in.parameterName(in.next()) : "";
    if (mode == null) {
      mode = mode();
    }
    TypeName type = type();
    boolean hasDefault = in.accept("default") || in.accept(EQ);
    return new Parameter(
        name, mode, type, hasDefault ? statements.expression("DEFAULT expression").sql() : null);
  }

  private @Nullable Mode mode() {
    if (in.accept("inout") || in.accept("in", "out")) {
      return Mode.INOUT;
    }
    return in.accept("in")
        ? Mode.IN
        : in.accept("out") ? Mode.OUT : in.accept("variadic") ? Mode.VARIADIC : null;
  }

  private boolean isNameAhead() {
    SqlToken first = in.peek(1);
    SqlToken second = in.peek(2);
    return (second.kind == IDENT
            || KeyWords.isTypeOrFunctionName(second)
            || second.is("in")
            || second.is("variadic"))
        && !first.is("setof")
        && (first.quoted || !TWO_WORDS.matcher(first.value + " " + second.value).matches());
  }

  /// The columns of RETURNS TABLE.
  List<Parameter> columns() throws ParseException {
    List<Parameter> columns = new ArrayList<>();
    in.expect(LPAREN);
    do {
      columns.add(new Parameter(in.parameterName(in.next()), Mode.TABLE, type(), null));
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return columns;
  }

  TypeName type() throws ParseException {
    int last = 1;
    while (in.peek(last + 1).kind == DOT) {
      last += 2;
    }
    if (last > 1 && in.peek(last + 1).image.equals("%")) {
      List<String> column = statements.name().names;
      in.next();
      in.expect("type");
      return new TypeName(SqlType.UNKNOWN, column);
    }
    SqlToken word = in.peek(last);
    SqlType pseudo = SqlType.fromName(word.value);
    if (last > 1 || pseudo == null || !pseudo.kind().isPolymorphic()) {
      return new TypeName(in.dataType(), List.of());
    }
    in.next();
    return new TypeName(pseudo, List.of());
  }
}
