package io.massifdb.sqlfrontend.parser;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.OperatorPrecedence.Level;
import io.massifdb.sqlfrontend.parser.OperatorPrecedence.Place;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Calls with words between their arguments, turned into plain calls: EXTRACT, POSITION, SUBSTRING,
/// OVERLAY, TRIM, COLLATION FOR.
final class SpecialCalls {
  private static final Set<Integer> INNER_WORDS =
      Set.of(
          MassifGrammarConstants.AS,
          MassifGrammarConstants.FOR,
          MassifGrammarConstants.FROM,
          MassifGrammarConstants.IN,
          MassifGrammarConstants.SIMILAR);

  private SpecialCalls() {}

  /// In FROM, a plain list of arguments behind most of these words calls a user's function.
  static boolean aheadInFrom(QueryParser in) {
    return ahead(in)
        && switch (in.peek(1).value) {
          case "extract", "position", "substring", "overlay" -> in.holds(in.peek(2), INNER_WORDS);
          case "normalize" -> in.holds(in.peek(2), Set.of(MassifGrammarConstants.COMMA));
          default -> true;
        };
  }

  static boolean ahead(QueryParser in) {
    SqlToken word = in.peek(1);
    if (word.is("collation") && in.word(2, "for")) {
      return in.peek(3).kind == MassifGrammarConstants.LPAREN;
    }
    if (word.kind != MassifGrammarConstants.IDENT
        || word.quoted
        || in.peek(2).kind != MassifGrammarConstants.LPAREN) {
      return false;
    }
    return switch (word.value) {
      case "extract", "position", "trim", "normalize" -> true;
      case "substring" -> hasPlainArgument(in);
      case "overlay" ->
          in.holds(in.peek(2), Set.of(MassifGrammarConstants.PLACING, MassifGrammarConstants.COMMA))
              && hasPlainArgument(in);
      case "treat" -> in.holds(in.peek(2), Set.of(MassifGrammarConstants.AS));
      case "xmlelement",
          "xmlexists",
          "xmlforest",
          "xmlparse",
          "xmlpi",
          "xmlroot",
          "xmlserialize",
          "xmltable" ->
          true;
      default -> JsonCallParser.ahead(in);
    };
  }

  /// Without arguments, or with named ones, the call is an ordinary one.
  private static boolean hasPlainArgument(QueryParser in) {
    return in.peek(3).kind != MassifGrammarConstants.RPAREN
        && !in.holds(
            in.peek(2),
            Set.of(MassifGrammarConstants.EQUALS_GREATER, MassifGrammarConstants.COLON_EQUALS));
  }

  /// Reads from the parenthesis on.
  static Expr read(QueryParser in, SqlToken word) throws ParseException {
    int pos = word.beginColumn;
    if (word.value.startsWith("json")) {
      return JsonCallParser.read(in, word);
    }
    if (word.value.startsWith("xml") || word.is("treat")) {
      throw in.unsupported(word.value.toUpperCase(Locale.ROOT), word);
    }
    if (word.is("collation")) {
      in.next();
    }
    in.expect(MassifGrammarConstants.LPAREN);
    Expr call =
        switch (word.value) {
          case "extract" -> extract(in, pos);
          case "collation" -> Expr.Call.of("pg_collation_for", List.of(in.Expression()), pos);
          case "position" -> position(in, pos);
          case "substring" -> substring(in, pos);
          case "overlay" -> overlay(in, pos);
          case "normalize" -> normalize(in, pos);
          default -> trim(in, pos);
        };
    in.expect(MassifGrammarConstants.RPAREN);
    return call;
  }

  private static Expr extract(QueryParser in, int pos) throws ParseException {
    SqlToken field = in.next();
    if (field.kind != MassifGrammarConstants.IDENT && field.kind != MassifGrammarConstants.SCONST) {
      throw in.syntaxError(field);
    }
    if (!in.accept(MassifGrammarConstants.FROM)) {
      throw in.syntaxError(in.peek(1));
    }
    Expr source = in.Expression();
    return call("extract", List.of(Expr.Literal.string(field.value, pos), source), pos);
  }

  private static Expr position(QueryParser in, int pos) throws ParseException {
    Expr part = in.operators.read(Level.IS, Place.BEFORE_WORD);
    in.expect(MassifGrammarConstants.IN);
    Expr whole = in.operators.read(Level.IS, Place.BEFORE_WORD);
    return call("position", List.of(whole, part), pos);
  }

  private static Expr substring(QueryParser in, int pos) throws ParseException {
    List<Expr> arguments = new ArrayList<>();
    arguments.add(in.Expression());
    if (in.accept(MassifGrammarConstants.COMMA)) {
      arguments.addAll(in.ExpressionList());
      return Expr.Call.of("substring", arguments, pos);
    }
    if (in.accept(MassifGrammarConstants.SIMILAR)) {
      arguments.add(in.Expression());
      in.expect("escape");
      arguments.add(in.Expression());
      return call("substring", arguments, pos);
    }
    Expr count = null;
    Expr from = null;
    while (in.at(MassifGrammarConstants.FROM) || in.at(MassifGrammarConstants.FOR)) {
      if (in.accept(MassifGrammarConstants.FROM)) {
        from = in.Expression();
      } else {
        in.next();
        count = in.Expression();
      }
    }
    if (from == null && count != null) {
      from = Expr.Literal.integer(1, pos);
    }
    if (from != null) {
      arguments.add(from);
    }
    if (count != null) {
      arguments.add(count);
    }
    return call("substring", arguments, pos);
  }

  /// The form is a word: `normalize(text, NFKC)`.
  private static Expr normalize(QueryParser in, int pos) throws ParseException {
    List<Expr> arguments = new ArrayList<>(List.of(in.Expression()));
    if (in.accept(MassifGrammarConstants.COMMA)) {
      SqlToken form = in.expect(MassifGrammarConstants.IDENT);
      arguments.add(Expr.Literal.string(form.value, pos));
    }
    return call("normalize", arguments, pos);
  }

  private static Expr overlay(QueryParser in, int pos) throws ParseException {
    List<Expr> arguments = new ArrayList<>();
    arguments.add(in.Expression());
    if (in.accept(MassifGrammarConstants.COMMA)) {
      arguments.addAll(in.ExpressionList());
      return Expr.Call.of("overlay", arguments, pos);
    }
    in.expect(MassifGrammarConstants.PLACING);
    arguments.add(in.Expression());
    in.expect(MassifGrammarConstants.FROM);
    arguments.add(in.Expression());
    if (in.accept(MassifGrammarConstants.FOR)) {
      arguments.add(in.Expression());
    }
    return call("overlay", arguments, pos);
  }

  private static Expr trim(QueryParser in, int pos) throws ParseException {
    String function = "btrim";
    if (in.accept(MassifGrammarConstants.LEADING)) {
      function = "ltrim";
    } else if (in.accept(MassifGrammarConstants.TRAILING)) {
      function = "rtrim";
    } else {
      in.accept(MassifGrammarConstants.BOTH);
    }
    List<Expr> arguments = new ArrayList<>();
    if (in.accept(MassifGrammarConstants.FROM)) {
      arguments.addAll(in.ExpressionList());
      return call(function, arguments, pos);
    }
    arguments.addAll(in.ExpressionList());
    if (in.accept(MassifGrammarConstants.FROM)) {
      List<Expr> source = in.ExpressionList();
      source.addAll(arguments);
      return call(function, source, pos);
    }
    return call(function, arguments, pos);
  }

  private static Expr call(String function, List<Expr> arguments, int pos) {
    return Expr.Call.of(function, arguments, pos, Expr.Call.Flag.SQL_SYNTAX);
  }
}
